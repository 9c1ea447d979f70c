//! The exercise's steps, and how their answers are run, judged and explained.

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
