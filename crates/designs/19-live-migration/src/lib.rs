//! Design 19: a live database, and the runbook that moves it.
//!
//! Start with the steps of a [`Runbook`]. [`system`] simulates the databases, their clients and the operator.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::facts;
pub use model::{policy, system};
pub use verdicts::{attack, calculate, operate, ordering, predict, trial};

// Everything that learners import.
pub use judge::at_most;
pub use model::policy::{Runbook, Side, Step};
pub use model::system::{hours, minutes};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "19-live-migration";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: |_, _| None,
};
