//! Step 3 · operate: write the cache-miss policy.
//!
//! # Your task
//!
//! `on_miss` is called when a request finds no fresh entry for its key. Return one of:
//!
//! - `OnMiss::Fetch`: query the database and wait for the result.
//! - `OnMiss::Wait`: send no query, and wait for another request to fetch this key. That
//!   request's query may already be in flight, or may be sent later.
//! - `OnMiss::ServeStale`: send no query, and return the stale entry, or an error if there is none.
//! - `OnMiss::Reject`: fail the request immediately.
//!
//! `on_error` is called when a query returns an error or times out after 1 s. Return one of:
//!
//! - `OnError::GiveUp`: fail the waiting requests.
//! - `OnError::ServeStale`: return the stale entry to the waiting requests, if there is one.
//! - `OnError::Retry`: send the query again.
//! - `OnError::Delete`: delete the cache entry and fail the waiting requests.
//!
//! # What your policy can see
//!
//! - `seen.queries`: the number of queries in flight, across all keys.
//! - `seen.has_copy`: whether the cache has a stale entry for this key. An entry becomes stale, but
//!   stays in the cache, when its TTL expires or its value changes.
//! - `seen.asked`: the time since the latest unanswered query for this key was sent. A query that
//!   failed counts as unanswered. If there is no such query, this is `Time::MAX`, so
//!   `seen.asked < secs(1)` is true only if one was sent less than 1 s ago.
//!
//! # Scenarios to pass
//!
//! 1. Steady state:
//!    - at least 99.5% of requests succeed
//!    - at most 1% of responses are more than 10 s stale
//! 2. The ten hottest keys change twice a second:
//!    - at least 99% of requests succeed
//!    - at most 2% of responses are more than 10 s stale
//!    - the database gets at most 3.5 queries per 100 requests
//! 3. Four of the twenty nodes restart cold:
//!    - within 20 s, the success rate is back at 99% and stays there in every 5 s window
//!    - the database gets at most 6 queries per 100 requests
//! 4. The database returns errors for 20 s:
//!    - at least 99.5% of requests succeed
//!    - the database gets at most 6 queries per 100 requests
//!
//! When your policy passes all four, fill in `claim` below.

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

/// Your policy's state, kept between calls. You can add fields, but most policies need none.
#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        todo!("step 3: handle a cache miss")
    }

    fn on_error(&mut self, seen: &Observation) -> OnError {
        todo!("step 3: handle a failed query")
    }
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if improved by 10%, would most reduce the number
/// of failed requests in the 50 s after *all* nodes restart cold?
///
/// - `Limit::DatabaseConcurrency`: how many queries the database runs at a time.
/// - `Limit::Ttl`: how long an entry stays fresh.
/// - `Limit::Timeout`: how long a request waits.
/// - `Limit::Network`: the network latency.
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`, or, for the success rate, at most 10 percentage points above it.
///
/// - `Expect::Queries`: database queries per second in steady state.
/// - `Expect::LatencyP99`: p99 latency in steady state, in `ms(…)`.
/// - `Expect::ColdStartSuccessRate`: the success rate in the 50 s after all nodes restart cold, in
///   `percent(…)`.
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// policy starts or stops beating the alternative described below. The checker compares the two at
/// 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `Quantity::ColdNodes`: how many nodes restart cold.
/// - `Quantity::DatabaseConcurrency`: the database's concurrency, with four cold nodes.
///
/// The alternative is request coalescing with no limit on in-flight queries. Your policy wins if
/// its success rate, measured from 20 s after the restart, is at least 2 percentage points higher.
/// Otherwise the alternative wins, because it is simpler.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::Network,
///     expects: [Expect::Queries(500.0, 900.0), Expect::LatencyP99(ms(500), ms(900))],
///     reverses_when: (Quantity::DatabaseConcurrency, 150.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 3: the claim for your policy")
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Reader::default())
}
