//! Private items that the tests in `crates/designs/tests` need.

use crate::model::rules::Routing;
use crate::verdicts::calculate::ReplicaSeconds;

pub use crate::lab::knobs::setup as setup_from_knobs;
pub use crate::lab::sampling::sample;
pub use crate::model::system::engine::{Engine, Request};
pub use crate::model::system::journal::Entry;
pub use crate::model::system::kv_cache::KvCache;
pub use crate::verdicts::incident::{Capacity, INCIDENTS, Incident};

/// The highest request rate at which the brief's fleet meets its SLO in the simulation.
pub fn simulated_capacity(routing: Routing) -> f64 {
    crate::lab::facts::capacity(routing)
}

/// The request rate that a formula predicts for the brief's fleet with full batches.
pub fn calculated_capacity(formula: ReplicaSeconds, prefill_tokens: f64, batch: f64) -> f64 {
    crate::verdicts::calculate::fleet_capacity(formula, prefill_tokens, batch)
}
