//! Design 16: a service that runs in three regions and loses one of them.
//!
//! Start with the [`Policy`] that evacuates a region. [`system`] simulates the surviving regions, and [`plane`] their
//! shared control plane.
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
pub use model::{plane, policy, system};
pub use verdicts::{attack, calculate, operate, predict, trial};

// Everything that learners import.
pub use design_kit::units::mins;
pub use judge::{Percent, at_least, at_most, percent};
pub use model::plane::Service;
pub use model::policy::{Answer, Observation, Order, Policy};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "16-region-loss";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: |_, _| None,
};
