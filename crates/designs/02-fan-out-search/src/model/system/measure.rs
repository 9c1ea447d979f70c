//! The measurements of a run.

use sim::parts::ratio;
use sim::{Latencies, Time};

/// The measurements of the queries that arrived in one phase.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Query latencies, for both complete and partial responses.
    pub latencies: Latencies,
    /// Queries that got a response.
    pub queries: u64,
    /// Queries whose response included every shard.
    pub complete: u64,
    /// Original leaf requests.
    pub requests: u64,
    /// Hedged requests.
    pub hedges: u64,
    /// Hedged requests sent before even the fastest leaf could have responded.
    pub immediate_hedges: u64,
    /// Hedged requests sent while at least half of the query's leaves were outstanding.
    pub mass_hedges: u64,
    /// How long each request had waited when it was hedged.
    pub hedge_delays: Latencies,
    /// Requests that a leaf rejected because its queue was full.
    pub rejected: u64,
    /// Busy worker time in this phase.
    pub busy_time: Time,
    /// Available worker time in this phase.
    pub available_time: Time,
}

sim::merge!(Totals {
    latencies,
    queries,
    complete,
    requests,
    hedges,
    immediate_hedges,
    mass_hedges,
    hedge_delays,
    rejected,
    busy_time,
    available_time
});

impl Totals {
    /// Hedged requests as a fraction of original requests, or 0 if none were sent.
    pub fn extra(&self) -> f64 {
        ratio(self.hedges, self.requests)
    }

    /// The fraction of responses that were complete.
    pub fn complete_share(&self) -> f64 {
        ratio(self.complete, self.queries)
    }

    /// The utilisation of the leaves' workers, from 0 to 1.
    pub fn utilisation(&self) -> f64 {
        ratio(self.busy_time.as_ns(), self.available_time.as_ns())
    }
}
