//! Design 02: a search cell that fans each query out to 100 leaves and merges their responses.
//!
//! Start with the [`Policy`] that decides when to hedge. [`system`] simulates the root, the leaves and their faults.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::facts;
pub use model::{policy, rules, system};
pub use verdicts::{attack, calculate, choose, operate, predict, trial};

// Everything that a learner's answer needs to import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Action, Observation, Policy};
pub use model::rules::{Hedge, Settings};
pub use sim::{Time, ms, secs, us};
pub use verdicts::attack::Attack;
pub use verdicts::choose::Configuration;
pub use verdicts::operate::Answer;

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
