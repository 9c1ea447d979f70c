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
    pub succeeded: u64,
    /// Of those, the responses that were more than 10 s stale.
    pub stale: u64,
    /// Requests that found no fresh entry.
    pub missed: u64,
    /// Queries sent to the database.
    pub queries: u64,
    /// Of those, the queries sent while another for the same key was in flight.
    pub duplicates: u64,
    /// Of those sent, the queries that repeated a failed one immediately.
    pub retries: u64,
    /// Queries that timed out.
    pub timeouts: u64,
    /// Requests that the policy failed on arrival, with no stale entry to serve.
    pub rejected: u64,
    /// Requests that the policy failed, on arrival or by giving up after an error, although there was a stale entry.
    pub failed_with_entry: u64,
    /// Of those, the requests that it failed on arrival.
    pub rejected_with_entry: u64,
    /// Requests that were told to wait when no query for their key was in flight.
    pub waited_without_query: u64,
    /// Cache entries that the policy deleted.
    pub deleted: u64,
}

sim::merge!(Slice {
    requests,
    succeeded,
    stale,
    missed,
    queries,
    duplicates,
    retries,
    timeouts,
    rejected,
    failed_with_entry,
    rejected_with_entry,
    waited_without_query,
    deleted
});

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// The counters for each second, summed over all runs.
    pub slices: Vec<Slice>,
    /// The latency of successful requests in the measurement period.
    pub latencies: Latencies,
    /// The peak number of queries in flight for one key.
    pub peak_in_flight_per_key: u32,
    /// The peak number of queries in flight across all keys.
    pub peak_in_flight: usize,
}

sim::merge!(Totals { runs, slices, latencies; largest peak_in_flight_per_key, peak_in_flight });

impl Totals {
    /// The sum of the counters from `from` (inclusive) to `to` (exclusive).
    pub fn span(&self, from: Time, to: Time) -> Slice {
        timeline::sum_between(&self.slices, SLICE, from, to)
    }

    /// The success rate in a period, from 0 to 1.
    pub fn success_rate(&self, from: Time, to: Time) -> f64 {
        let s = self.span(from, to);
        ratio(s.succeeded, s.requests)
    }

    /// How long after `from` every 5 s window up to `to` is healthy. `None` if the last one is not.
    pub fn recovery_time(&self, from: Time, to: Time) -> Option<Time> {
        let windows = timeline::windows(from, to, SLICE * WINDOW, SLICE);
        timeline::recovery_time(windows, |start, end| {
            self.success_rate(start, end) >= HEALTHY_SUCCESS_RATE
        })
    }
}
