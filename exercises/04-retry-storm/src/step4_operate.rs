//! Step 4 · operate: hide rare errors without prolonging an outage.
//!
//! Ten processes, each with its own instance of your policy, send a total of 400 requests/s to a
//! dependency that can complete 500 attempts/s. Its queue is unbounded. An attempt times out after
//! 1 s but stays queued, and users wait up to 10 s. The starter retries immediately. Run it to see
//! what goes wrong, then fix it.
//!
//! Your policy must:
//!
//! - hide lost attempts quickly, even in a process that gets one request every 5 s;
//! - let the dependency recover by itself from a brief stall or slowdown;
//! - save some of the failing requests when 20% of attempts return errors;
//! - limit its load when 90% of attempts fail;
//! - keep serving the healthy shards when one of the ten is down.
//!
//! Faults can recur. The tests run errors and outages at full traffic for up to 30 minutes each,
//! and reach a day by skipping time.

use designs::retry_storm::{Answer, Failure, Gate, Next, Observation, Policy, ms, percent, secs};

/// One process's state, if you need any. For one value per shard, add `counts: Vec<u32>` here, and
/// `counts: vec![0; 10]` in `answer`.
pub struct Retrier {}

impl Policy for Retrier {
    /// Called before every attempt. `Gate::Reject` fails the request locally.
    fn may_send(&mut self, seen: &Observation) -> Gate {
        Gate::Send
    }

    /// Called after every successful attempt.
    fn on_success(&mut self, seen: &Observation) {}

    /// Called after every failed attempt. Returns `GiveUp`, or `Retry` with a delay of up to 30 s.
    /// A request gets at most 10 attempts. `seen` has:
    ///
    /// - `tries`: this request's attempts so far.
    /// - `failure`: `Failure::TimedOut`, or `Failure::Failed` for an immediate error.
    /// - `waited`, `now`: the time since the request arrived, and since the process started.
    /// - `random`: a number from 0 to 1, as in `ms(200).scale(seen.random)`.
    /// - `process`: this process's `first_tries`, `retries`, `successes` and `failures` (including
    ///   this one) in the last 10 s.
    /// - `shard`, `this_shard`: the request's shard, and the same counters for it alone.
    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries < 4 {
            Next::Retry(ms(0))
        } else {
            Next::GiveUp
        }
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Retrier {})
}
