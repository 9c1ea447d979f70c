//! The exercise's steps, and how their answers are run, judged and explained.
//!
//! `trial` defines the objectives and words a failure, and `misconceptions` explains the known mistakes.

pub mod attack;
pub mod calculate;
pub mod choose;
mod invariants;
mod misconceptions;
pub mod operate;
pub mod predict;
mod probes;
pub(crate) mod settings;
pub mod trial;
