//! Design 03: a load balancer that sends each request to one of twenty servers, which can fail in different ways.
//!
//! Start with [`policy`], which weights the servers. [`system`] simulates the load balancers, the servers and their
//! faults.
//!
//! Those are in `model/`. `lab/` runs the model for the [`lab`] and the book's numbers, and `verdicts/` judges the
//! answers to each step, such as [`operate`]. Each folder imports only from those before it.

#[doc(hidden)]
pub mod internal;
pub mod lab;
mod model;
mod verdicts;

use design_kit::Design;

pub use lab::{experiments, facts};
pub use model::{policy, rules, system};
pub use verdicts::{attack, calculate, operate, predict, trial};

// Everything that learners import.
pub use judge::{Percent, at_least, at_most, percent};
pub use model::policy::{Answer, Fleet, Server, Weights};
pub use sim::{Time, ms, secs, us};
pub use verdicts::attack::Attack;

/// The name of this design's folders.
pub const FOLDER: &str = "03-front-door";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: experiments::ALL,
    figure: |_, _| None,
};
