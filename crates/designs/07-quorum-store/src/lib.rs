//! Design 07: a leaderless basket store with replicas in three zones and configurable read and write quorums.
//!
//! Start with the [`Policy`] that merges and repairs versions. [`system`] simulates the replicas, the coordinators and
//! their faults.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::{experiments, facts, figure};
pub use model::{policy, rules, system, tail, timeline};
pub use verdicts::{attack, calculate, choose, operate, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Answer, Keep, Observation, Policy, Version};
pub use model::system::{Repair, Settings};
pub use model::timeline::{Delivery, LOST, after};
pub use sim::{Time, ms, secs, us};
pub use verdicts::attack::Attack;
pub use verdicts::choose::Configuration;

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
