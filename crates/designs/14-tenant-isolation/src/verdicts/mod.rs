//! The exercise's steps, and how their answers are run, judged and explained.

pub mod attack;
pub mod calculate;
pub(crate) mod incident;
pub(crate) mod invariants;
mod limits;
mod misconceptions;
pub mod operate;
pub mod predict;
pub mod soak;
pub mod trial;
mod uptime;
