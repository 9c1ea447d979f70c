//! Design 14: tenants that share a fleet of workers, and one that misbehaves.
//!
//! Start with the router's [`Policy`], and the [`layout`] that assigns tenants to workers. [`system`] simulates the
//! router and the workers.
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
pub use model::{formulas, layout, policy, system};
pub use verdicts::{attack, calculate, operate, predict, soak, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::formulas::combinations;
pub use model::policy::{Answer, Policy, Request, Route, TENANT_IDS, Worker};
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "14-tenant-isolation";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[lab::facts::OVERLAP, lab::facts::COVERED],
    figure: |_, _| None,
};
