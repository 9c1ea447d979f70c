//! Design 04: processes that call a dependency, and what they do when a call fails.
//!
//! Start with the [`Policy`] that decides whether to retry. [`system`] simulates the processes, the dependency and its
//! faults.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::{contention, experiments, facts};
pub use model::{policy, rules, system};
pub use verdicts::{attack, calculate, choose, operate, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Answer, Counts, Failure, Gate, Next, Observation, Policy};
pub use model::rules::{Settings, UNBOUNDED};
pub use sim::{Time, ms, secs, us};
pub use verdicts::attack::Attack;
pub use verdicts::calculate::NEVER;
pub use verdicts::choose::Configuration;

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
