//! Design 07: a leaderless basket store with replicas in three zones and configurable read and write quorums.
//!
//! | Module | Contents |
//! |---|---|
//! | [`system`] | The simulated store: replicas, coordinators, messages and faults |
//! | [`policy`], [`rules`] | The merge and repair policy interface, and the built-in policies |
//! | [`predict`], [`calculate`], [`choose`], [`operate`], [`attack`] | The five steps of the exercise |
//! | [`trial`], `invariants`, `misconceptions`, `settings`, `trial::example` | How an answer is checked, and a failure explained |
//! | [`tail`] | p99.9 figures, computed from the delay distributions instead of counted in a run |
//! | [`timeline`] | One write and two reads, with every delay specified |
//! | [`lab`], `knobs`, `parameters`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], [`figure`], [`experiments`] | The numbers and figures in the text, and the ledger's simulations |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
pub mod choose;
mod comparison;
mod diagram;
pub mod experiments;
pub mod facts;
pub mod figure;
mod format;
#[doc(hidden)]
pub mod internal;
mod invariants;
mod knobs;
pub mod lab;
mod misconceptions;
pub mod operate;
mod overview;
mod parameters;
pub mod policy;
pub mod predict;
mod random_quorums;
pub mod rules;
mod settings;
pub mod system;
pub mod tail;
pub mod timeline;
pub mod trial;
mod workload;

use design_kit::Design;

// Everything that learners import.
pub use attack::Attack;
pub use choose::Configuration;
pub use judge::{Percent, at_least, at_most, percent};
pub use policy::{Answer, Keep, Observation, Policy, Version};
pub use sim::{Time, ms, secs, us};
pub use system::{Repair, Settings};
pub use timeline::{Delivery, LOST, after};

/// The name of this design's folders.
pub const FOLDER: &str = "07-quorum-store";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: experiments::ALL,
    figure: figure::figure,
};
