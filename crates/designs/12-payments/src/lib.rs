//! Design 12: a shop that records orders in its own database and charges cards through a payment provider.
//!
//! Start with the worker's [`Policy`]. [`system`] simulates the shoppers, the checkout service, the worker and the
//! provider.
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
pub use design_kit::units::mins;
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Action, Answer, Payment, Policy, SearchResult, hours};
pub use sim::{Time, secs};
pub use verdicts::attack::{Attack, NetworkFault};

/// The name of this design's folders.
pub const FOLDER: &str = "12-payments";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::answers,
    answers: facts::answers,
    experiments: &[lab::facts::THROUGHPUT, lab::facts::TRANSACTION_WRITES],
    figure: |_, _| None,
};
