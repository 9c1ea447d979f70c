//! Design 04: processes that call a dependency, and what they do when a call fails.
//!
//! | Module | Contents |
//! |---|---|
//! | [`system`] | The simulated processes, dependency and faults |
//! | [`policy`], [`rules`] | The retry policy interface, and the built-in policies |
//! | [`predict`], [`calculate`], [`choose`], [`operate`], [`attack`] | The five steps of the exercise |
//! | [`experiments`], [`contention`] | Published results, reproduced in simulation for the ledger |
//! | [`trial`], `variation`, `invariants` | How an answer is run and measured |
//! | `probes`, `misconceptions`, `settings`, `trial::summary`, `trial::example` | How a failure is explained |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], `recording`, `sampling` | The numbers in the text, and the runs that its figures replay |
//! | `internal` | Private items for the tests and the book |

pub mod attack;
mod attempts;
pub mod calculate;
pub mod choose;
mod comparison;
pub mod contention;
pub mod experiments;
pub mod facts;
#[doc(hidden)]
pub mod internal;
mod invariants;
mod knobs;
pub mod lab;
mod misconceptions;
pub mod operate;
mod overview;
pub mod policy;
pub mod predict;
mod probes;
mod recording;
pub mod rules;
mod sampling;
mod settings;
pub mod system;
pub mod trial;
mod variation;

use design_kit::Design;

// Everything that learners import.
pub use attack::Attack;
pub use calculate::NEVER;
pub use choose::Configuration;
pub use judge::{Percent, at_least, at_most, percent};
pub use policy::{Answer, Counts, Failure, Gate, Next, Observation, Policy};
pub use rules::{Settings, UNBOUNDED};
pub use sim::{Time, ms, secs, us};

/// The name of this design's folders.
pub const FOLDER: &str = "04-retry-storm";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: experiments::ALL,
    figure: |_, _| None,
};
