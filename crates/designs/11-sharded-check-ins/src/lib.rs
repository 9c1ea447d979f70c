//! Design 11: two growing shards, and when to add a third.
//!
//! Start with [`growth`], which calculates the size of each shard over time. [`system`] simulates the requests, and the
//! memory and disk of each shard.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`choose`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::facts;
pub use model::{growth, system};
pub use verdicts::{attack, calculate, choose, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::growth::{Choice, Key, Watch};
pub use verdicts::attack::Attack;
pub use verdicts::choose::Configuration;

/// The name of this design's folders.
pub const FOLDER: &str = "11-sharded-check-ins";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[lab::facts::FREED],
    figure: |_, _| None,
};
