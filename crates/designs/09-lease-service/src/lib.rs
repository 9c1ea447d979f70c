//! Design 09: two workers, only one of which may be active, and the lock service that decides which.
//!
//! Start with the [`Policy`] of the lease holder and the store. [`system`] runs the lock service, the workers and the
//! store through a series of incidents.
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
pub use model::{policy, system};
pub use verdicts::{attack, calculate, operate, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Answer, Kind, Observation, Policy, Request};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;
pub use verdicts::calculate::exactly_down;

/// The name of this design's folders.
pub const FOLDER: &str = "09-lease-service";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[lab::facts::RENEWALS],
    figure: |_, _| None,
};
