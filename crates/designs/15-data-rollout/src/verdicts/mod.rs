//! The exercise's steps, and how their answers are run, judged and explained.
//!
//! `trial` defines the objectives and words a failure, and `misconceptions` explains the known mistakes.

pub mod attack;
pub mod calculate;
pub(crate) mod invariants;
mod misconceptions;
pub mod operate;
pub mod predict;
mod probes;
mod scenarios;
pub mod trial;
mod wording;
