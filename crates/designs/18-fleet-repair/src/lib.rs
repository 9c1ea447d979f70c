//! Design 18: a fleet of nodes with local disks, and the controller that repairs them.
//!
//! Start with the controller's [`Policy`]. [`system`] simulates the fleet, its shards and its faults.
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
pub use judge::at_most;
pub use model::policy::{Action, Answer, Node, Policy, State};
pub use model::system::{hours, minutes};
pub use sim::{Time, secs};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "18-fleet-repair";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: facts::figure,
};
