//! Design 08: a primary on one coast, a replica on the other, and three orchestrators that can fail over between them.
//!
//! Start with the [`Policy`] that decides when to fail over. [`system`] simulates the databases, the orchestrators and
//! the applications.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::{experiments, facts, format};
pub use model::{policy, repair, rules, system};
pub use verdicts::{attack, calculate, choose, operate, predict, probes, trial};

// Everything that an answer needs to import.
pub use judge::{Percent, at_least, at_most, percent};
pub use lab::format::{Hours, hours};
pub use model::policy::{Action, Answer, Observation, Policy, Site};
pub use model::system::Way;
pub use sim::{Time, ms, secs};
pub use verdicts::attack::Attack;
pub use verdicts::choose::{Configuration, Settings};

/// The name of this design's folders.
pub const FOLDER: &str = "08-coast-to-coast-failover";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: experiments::ALL,
    figure: |_, _| None,
};
