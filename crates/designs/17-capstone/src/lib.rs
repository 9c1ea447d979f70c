//! Design 17, the capstone: one brief for a parcel-tracking service, and two complete proposals.
//!
//! Start with [`sizing`], which calculates each proposal's machines, bill and utilisation. [`system`] simulates one
//! partition of either.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`choose`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::{facts, figure};
pub use model::{prices, sizing, system};
pub use verdicts::{attack, calculate, choose, predict, rule, trial};

// Everything that learners import.
pub use design_kit::units;
pub use judge::{Percent, at_least, at_most, percent};
pub use model::sizing::{Choice, Fault, Proposal};
pub use sim::{Time, ms, secs};
pub use units::{Bytes, Dollars, bytes, dollars, gb, kb, tb};
pub use verdicts::attack::{Card, Cards};
pub use verdicts::calculate::{Month, Prices};
pub use verdicts::choose::Plan;

/// The name of this design's folders.
pub const FOLDER: &str = "17-capstone";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: figure::figure,
};
