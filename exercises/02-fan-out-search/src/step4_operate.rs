//! Step 4 · operate: cut tail latency without overloading the leaves.
//!
//! Each query calls 100 leaves, and waits up to 1 s for all of them. An idle leaf's latency is
//! 10 ms at p50, 18 ms at p95 and 40 ms at p99. The starter is a colleague's proposal: hedge after
//! 18 ms. Run it to see what goes wrong, then fix it.
//!
//! Your policy must:
//!
//! - keep p99 query latency within 90 ms in steady state at peak load;
//! - work around one machine that is slow or down;
//! - keep most responses complete while every leaf is up to 5× slower for a few seconds, and
//!   return to normal afterwards, even if that happens seven times in a minute.
//!
//! It may add at most 8% extra requests, from a tenth of peak load up to the peak, even during
//! such a slowdown.

use designs::fan_out_search::{Action, Answer, Observation, Policy, ms, percent};

/// State kept between calls, if you need any. One instance handles every query, and numeric
/// fields start at 0.
#[derive(Default)]
pub struct Hedger {}

impl Policy for Hedger {
    /// Called when a leaf request is sent. Returns one of:
    ///
    /// - `Hedge`: send a duplicate to the other replica now.
    /// - `AskAgain(delay)`: call again after `delay` (at least 1 ms) if there is still no response.
    ///   A request gets at most 50 calls.
    /// - `Wait`: never hedge this request.
    ///
    /// `seen` has:
    ///
    /// - `waited`: how long this request has been outstanding.
    /// - `leaves` and `still_waiting`: how many leaves its query called, and how many haven't
    ///   responded.
    /// - `requests_last_second` and `hedges_last_second`: the original leaf requests (20,000 at
    ///   peak) and hedged requests that the root sent in the last second. Counts are `u32`.
    fn decide(&mut self, seen: &Observation) -> Action {
        let delay = ms(18);
        if seen.waited < delay {
            return Action::AskAgain(delay - seen.waited);
        }
        Action::Hedge
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Hedger::default())
}
