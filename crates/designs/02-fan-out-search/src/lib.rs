//! Design 02: a search cell that fans each query out to 100 leaves and merges their responses.
//!
//! | Module | Contents |
//! |---|---|
//! | [`system`] | The simulated cell: root, leaves, queries and faults |
//! | [`policy`], [`rules`] | The hedging policy trait, and the built-in policies |
//! | [`predict`], [`calculate`], [`choose`], [`operate`], [`attack`] | The five steps of the exercise |
//! | [`trial`], `probes`, `misconceptions`, `settings`, `trial::example` | How an answer is measured, and how a failure is explained |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`] | The numbers in the text |
//! | `recording`, `sampling` | The runs that the essay's live figures replay |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
pub mod choose;
mod comparison;
pub mod facts;
#[doc(hidden)]
pub mod internal;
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

use design_kit::Design;

// Everything that a learner's answer needs to import.
pub use attack::Attack;
pub use choose::Configuration;
pub use judge::{Percent, at_least, at_most, percent};
pub use operate::Answer;
pub use policy::{Action, Observation, Policy};
pub use rules::{Hedge, Settings};
pub use sim::{Time, ms, secs, us};

/// The name of this design's folders.
pub const FOLDER: &str = "02-fan-out-search";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: |_, _| None,
};
