//! Design 13: a router in front of GPU replicas that serve a language model.
//!
//! Start with the [`Policy`] that routes a request. [`system`] simulates the router, the engines and their KV caches,
//! for the fleet in [`setup`].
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
pub use model::{policy, rules, setup, system};
pub use verdicts::{attack, calculate, operate, predict, soak, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Action, Answer, Policy, Replica};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "13-llm-serving";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: lab::experiments::ALL,
    figure: |_, _| None,
};
