//! Design 15: rolling out a data change to a fleet, and the policy that controls the rollout.
//!
//! Start with the [`Policy`] that controls a rollout. [`system`] simulates the fleet, its faults and the kill switch.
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
pub use verdicts::{attack, calculate, operate, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Answer, Group, Next, Observation, Policy};
pub use model::system::{hours, minutes};
pub use sim::Time;
pub use verdicts::attack::{Attack, Where};
pub use verdicts::calculate::Stage;

/// The name of this design's folders.
pub const FOLDER: &str = "15-data-rollout";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: facts::figure,
};
