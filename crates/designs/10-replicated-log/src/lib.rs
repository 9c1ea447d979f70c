//! Design 10: a log replicated on three brokers, and what its acknowledgements guarantee.
//!
//! Start with the [`Policy`] that accepts writes and elects leaders. [`system`] simulates the partition, its producer
//! and their faults.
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
pub use verdicts::{attack, choose, operate, predict, trial};

// Everything that an answer needs to import.
pub use judge::{at_least, at_most};
pub use model::policy::{Acks, Answer, Elect, Election, Policy, Replica, Settings};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;
pub use verdicts::choose::Configuration;

/// The name of this design's folders.
pub const FOLDER: &str = "10-replicated-log";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[lab::facts::ALONE],
    figure: |_, _| None,
};
