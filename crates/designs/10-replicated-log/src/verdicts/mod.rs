//! The exercise's steps, and how their answers are run, judged and explained.
//!
//! `trial` defines the objectives and words a failure, and `misconceptions` explains the known mistakes.

pub mod attack;
pub mod choose;
mod decisions;
pub(crate) mod invariants;
mod misconceptions;
pub mod operate;
pub mod predict;
mod settings;
pub mod trial;
mod variation;
