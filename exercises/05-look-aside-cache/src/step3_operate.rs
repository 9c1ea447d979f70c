//! Step 3 · operate: keep the shop up when the cache misses.
//!
//! The shop gets 2,000 requests/s. The database runs 10 queries at a time, at about 100 ms each,
//! and queues the rest. Requests and queries time out after 1 s, and late results are discarded.
//! The starter is today's code. Run it to see what goes wrong, then fix it.
//!
//! Your policy must keep the success rate high, without flooding the database:
//!
//! - when the hottest keys keep changing, with few duplicate queries;
//! - when some or all of the twenty cache nodes restart cold;
//! - when the database briefly returns errors, even during a cold restart.
//!
//! It must also serve requests through a day of errors, and not flood the database afterwards.
//! The tests thin that day out to about 240,000 misses, as many as two healthy hours have.
//!
//! An entry that expires or whose value changes stays in the cache, but is *stale*. A stale
//! response counts as a success, but few may be more than 10 s stale, unless the database is down
//! or catching up.

use designs::look_aside_cache::{Answer, Observation, OnError, OnMiss, Policy, Time, ms, secs};

/// State shared by all requests, if you need any.
pub struct Reader {}

impl Policy for Reader {
    /// Called when a request finds no fresh entry. Returns one of:
    ///
    /// - `Fetch`: query the database. No other choice sends a query.
    /// - `Wait`: wait for another request to fetch this key, now or later.
    /// - `ServeStale`: return the stale entry, or an error if there is none.
    /// - `Reject`: fail immediately.
    ///
    /// `seen` has:
    ///
    /// - `queries`: the number in flight, across all keys.
    /// - `has_copy`: whether this key has a stale entry.
    /// - `asked`: the time since this key's latest unanswered query was sent, such as `ms(30)`, or
    ///   `Time::MAX` if there is none. A failed query counts as unanswered.
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        OnMiss::Fetch
    }

    /// Called when a query fails or times out. Returns `GiveUp` (fail the waiting requests),
    /// `Delete` (also delete the entry), `ServeStale` or `Retry`.
    fn on_error(&mut self, seen: &Observation) -> OnError {
        OnError::GiveUp
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Reader {})
}
