//! Step 3 · operate: coalesce requests, limit in-flight queries, and fall back on stale entries.

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

/// This policy needs no state.
#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        // Another request is already fetching this key, so serve the stale entry or wait.
        // After 1 s that query has timed out, and we have to send a new one.
        if seen.asked < secs(1) {
            return if seen.has_copy {
                OnMiss::ServeStale
            } else {
                OnMiss::Wait
            };
        }
        // The database runs 10 queries at a time at 100 ms each, so 50 take about half a second.
        if seen.queries < 50 {
            return OnMiss::Fetch;
        }
        OnMiss::ServeStale
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        // A failed query tells us nothing about the cached entry.
        OnError::ServeStale
    }
}

/// The reasoning behind the policy.
pub fn claim() -> Claim {
    Claim {
        // The cache can refill only as fast as the database completes queries.
        binding: Limit::DatabaseConcurrency,
        expects: [
            Expect::LatencyP99(ms(60), ms(110)),
            Expect::ColdStartSuccessRate(percent(70), percent(80)),
        ],
        // With up to three cold nodes, the coalesced misses fit within the database's headroom.
        reverses_when: (Quantity::ColdNodes, 3.5),
    }
}

/// Creates a new instance of the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Reader::default())
}
