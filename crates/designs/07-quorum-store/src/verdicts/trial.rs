//! Runs and measures a learner's answer, and defines the objectives that tests can set limits on.
//!
//! The choose and operate steps have different workloads, so each has its own measurements.

mod behaviour;
pub(crate) mod example;
pub mod merging;
mod probes;
pub mod quorums;
pub(crate) mod variation;
