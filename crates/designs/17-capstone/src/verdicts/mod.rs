//! The exercise's steps, and how their answers are run, judged and explained.

pub mod attack;
pub mod calculate;
pub mod choose;
mod misconceptions;
pub mod predict;
pub mod rule;
mod settings;
pub mod trial;
