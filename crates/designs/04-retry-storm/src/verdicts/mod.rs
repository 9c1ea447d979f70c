//! The exercise's steps, and how their answers are run, judged and explained.

pub mod attack;
pub mod calculate;
pub mod choose;
pub(crate) mod invariants;
mod misconceptions;
pub mod operate;
pub mod predict;
mod probes;
mod settings;
pub mod trial;
pub(crate) mod variation;
