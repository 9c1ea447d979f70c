//! Private items that the tests in `crates/designs/tests` need.

use crate::calculate::ReplicaSeconds;
use crate::rules::Routing;

pub use crate::incident::{Capacity, INCIDENTS, Incident};
pub use crate::knobs::setup as setup_from_knobs;
pub use crate::sampling::sample;
pub use crate::system::engine::{Engine, Request};
pub use crate::system::journal::Entry;
pub use crate::system::kv_cache::KvCache;

/// The highest request rate at which the brief's fleet meets its SLO in the simulation.
pub fn simulated_capacity(routing: Routing) -> f64 {
    crate::facts::capacity(routing)
}

/// The request rate that a formula predicts for the brief's fleet with full batches.
pub fn calculated_capacity(formula: ReplicaSeconds, prefill_tokens: f64, batch: f64) -> f64 {
    crate::calculate::fleet_capacity(formula, prefill_tokens, batch)
}
