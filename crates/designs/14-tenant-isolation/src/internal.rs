//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::knobs::KNOBS;
use crate::model::system::{Outcomes, System, Totals};
use sim::Time;

pub use crate::lab::sampling::sample;
pub use crate::model::rules::Rules;
pub use crate::model::system::journal::{Entry, Routing, Start};
pub use crate::verdicts::incident::Incident;
pub use crate::verdicts::invariants::rules::{CoarseOutcome, coarse_outcome};
pub use crate::verdicts::trial::example::tally::Tally;

/// The system for lab settings such as `fault=flood count=3`.
pub fn system_with(settings: &str) -> System {
    crate::lab::system_with(settings)
}

/// The built-in policy for lab settings such as `admission=rate`.
pub fn rules_with(settings: &str) -> Rules {
    crate::lab::rules(&KNOBS.parse(settings))
}

/// The mean of the latencies that [`Totals::p99`] is taken from.
pub fn mean_latency(totals: &Totals) -> Time {
    totals.latencies.mean()
}

/// The outcomes of the regular requests, by the second in which they arrived.
pub fn timeline(totals: &Totals) -> &[Outcomes] {
    &totals.timeline
}

/// The number of requests that arrived.
pub fn arrived(outcomes: &Outcomes) -> u64 {
    outcomes.arrived
}

/// The utilisation at which losing `down` workers saturates the rest.
pub fn max_utilisation(workers: u32, size: u32, down: u32) -> f64 {
    crate::model::formulas::max_utilisation(workers, size, down)
}

/// The probability that `tenants` random shards together cover every worker of another shard.
pub fn covered(workers: u32, size: u32, tenants: u32) -> f64 {
    crate::model::formulas::covered(workers, size, tenants)
}
