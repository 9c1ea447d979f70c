//! Design 01: a photo store behind an edge cache, using either files on appliances or needles in large volumes.
//!
//! Start with [`sizing`], which prices a configuration and counts the disks that it needs. [`system`] simulates its
//! pod.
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
pub use model::{sizing, system};
pub use verdicts::{attack, calculate, choose, predict, trial};

// Everything that learners import.
pub use design_kit::units;
pub use judge::{Percent, at_least, at_most, percent};
pub use model::sizing::{Choice, Layout, Needs, Resource};
pub use sim::{Time, ms, secs};
pub use units::{Bytes, Dollars, bytes, dollars, gb, kb, tb};
pub use verdicts::attack::Attack;
pub use verdicts::calculate::{Load, Store};
pub use verdicts::choose::Configuration;

/// The name of this design's folders.
pub const FOLDER: &str = "01-photo-store";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: figure::figure,
};
