//! A run's measurements.

use design_kit::timeline;
pub use sim::parts::ratio;
use sim::{Latencies, Time, secs};

/// Length of a [`Slice`].
pub const SLICE: Time = secs(1);
/// The number of slices in the sliding window for recovery time.
const WINDOW: u64 = 5;
/// The success rate at which a window counts as healthy.
const HEALTHY_SUCCESS_RATE: f64 = 0.99;

/// The counters for one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slice {
    /// Requests that arrived.
    pub requests: u64,
    /// Of those, the requests that succeeded within the timeout, including stale responses.
    pub served: u64,
    /// Of those, the responses that were more than 10 s stale.
    pub old: u64,
    /// Requests that found no fresh entry.
    pub missed: u64,
    /// Queries sent to the database.
    pub queries: u64,
}

sim::merge!(Slice { requests, served, old, missed, queries });

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// The counters for each second, summed over all runs.
    pub slices: Vec<Slice>,
    /// The latency of successful requests in the measurement period.
    pub users: Latencies,
    /// The peak number of queries in flight for one key.
    pub most_alike: u32,
}

sim::merge!(Totals { runs, slices, users; largest most_alike });

impl Totals {
    /// The sum of the counters from `from` (inclusive) to `to` (exclusive).
    pub fn span(&self, from: Time, to: Time) -> Slice {
        timeline::sum_between(&self.slices, SLICE, from, to)
    }

    /// The success rate in a period, from 0 to 1.
    pub fn served(&self, from: Time, to: Time) -> f64 {
        let s = self.span(from, to);
        ratio(s.served, s.requests)
    }

    /// The recovery time: how long after `from` every 5 s window up to `to` is healthy. `None` if the last one is not.
    pub fn well_after(&self, from: Time, to: Time) -> Option<Time> {
        let windows = timeline::windows(from, to, SLICE * WINDOW, SLICE);
        timeline::recovery_time(windows, |start, end| self.served(start, end) >= HEALTHY_SUCCESS_RATE)
    }
}
