//! A run's measurements: per-second counters and request latencies.

use design_kit::timeline;
pub use sim::parts::ratio;
use sim::{Latencies, Time, ms, secs};

/// Length of a [`Slice`].
pub const SLICE: Time = secs(1);
/// The number of slices in the sliding window for recovery time and peak amplification.
pub const WINDOW: usize = 5;
/// The success rate at which a window counts as healthy.
pub const HEALTHY_SUCCESS_RATE: f64 = 0.99;

/// The counters for one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slice {
    /// Requests that arrived.
    pub requests: u64,
    /// Of those, the requests for a healthy shard.
    pub to_healthy_shards: u64,
    /// Requests that arrived in this second and succeeded before the user's deadline.
    pub succeeded: u64,
    /// First attempts sent.
    pub first_attempts: u64,
    /// Retries sent.
    pub retries: u64,
    /// Retries for the requests that arrived in this second, whenever they were sent.
    pub retries_of_arrivals: u64,
    /// Attempts that the dependency completed.
    pub completed: u64,
    /// Responses that arrived before their attempt timed out.
    pub goodput: u64,
    /// Attempts rejected by a full queue.
    pub queue_full: u64,
    /// First attempts that a policy rejected locally.
    pub rejected_locally: u64,
    /// Of those, the attempts for a healthy shard.
    pub healthy_rejected_locally: u64,
    /// Retries that a policy asked for and then rejected.
    pub rejected_retries: u64,
    /// Attempts that reached the dependency in this second and have since been started.
    pub started: u64,
    /// Their total queueing delay, in microseconds.
    pub waits_us: u64,
}

sim::merge!(Slice {
    requests,
    to_healthy_shards,
    succeeded,
    first_attempts,
    retries,
    retries_of_arrivals,
    completed,
    goodput,
    queue_full,
    rejected_locally,
    healthy_rejected_locally,
    rejected_retries,
    started,
    waits_us
});

impl Slice {
    /// All attempts sent.
    pub fn attempts(&self) -> u64 {
        self.first_attempts + self.retries
    }
}

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// The counters for each second, summed over all runs.
    pub slices: Vec<Slice>,
    /// The latency of successful requests in the measurement period.
    pub latencies: Latencies,
    /// Retries with a backoff shorter than [`IMMEDIATE_BACKOFF`].
    pub immediate_retries: u64,
    /// The highest number of attempts for one request.
    pub most_attempts: u32,
}

/// A retry with a shorter backoff than this counts as immediate.
pub const IMMEDIATE_BACKOFF: Time = ms(50);

sim::merge!(Totals { runs, slices, latencies, immediate_retries; largest most_attempts });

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

    /// Attempts per request in a period.
    pub fn attempts_per_request(&self, from: Time, to: Time) -> f64 {
        let s = self.span(from, to);
        ratio(s.attempts(), s.requests)
    }

    /// The most attempts per incoming request in any [`WINDOW`] of a period.
    pub fn peak_amplification(&self, from: Time, to: Time) -> f64 {
        windows(from, to)
            .map(|(start, end)| self.attempts_per_request(start, end))
            .fold(0.0, f64::max)
    }

    /// The lowest success rate in any [`WINDOW`] of a period, from 0 to 1.
    pub fn worst_success_rate(&self, from: Time, to: Time) -> f64 {
        windows(from, to)
            .map(|(start, end)| self.success_rate(start, end))
            .fold(1.0, f64::min)
    }

    /// How long after `from` every window up to `to` is healthy. `None` if the last one is not.
    pub fn recovery_time(&self, from: Time, to: Time) -> Option<Time> {
        timeline::recovery_time(windows(from, to), |start, end| {
            self.success_rate(start, end) >= HEALTHY_SUCCESS_RATE
        })
    }
}

fn windows(from: Time, to: Time) -> impl Iterator<Item = (Time, Time)> {
    timeline::windows(from, to, SLICE * WINDOW as u64, SLICE)
}
