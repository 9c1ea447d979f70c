//! The exercise's steps, and how their answers are run, judged and explained.

pub mod attack;
pub mod calculate;
pub mod choose;
pub(crate) mod invariants;
mod misconceptions;
pub mod operate;
pub mod predict;
pub mod probes;
pub(crate) mod schedule;
mod settings;
mod shrink;
mod timing;
pub mod trial;
