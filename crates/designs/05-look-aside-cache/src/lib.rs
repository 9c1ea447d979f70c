//! Design 05: a look-aside cache that shields a database too small to handle the full request rate.
//!
//! Start with the [`Policy`] that handles a cache miss. [`system`] simulates the web servers, the cache nodes and the
//! database.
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
pub use model::policy::{Answer, Observation, OnError, OnMiss, Policy};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "05-look-aside-cache";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: |_, _| None,
};
