//! The measurements of a run.

use sim::{Latencies, Time, ms, secs};

/// The latency of a cache hit, including the frontend and the network.
pub const HIT_LATENCY: Time = ms(5);
/// Length of a [`Slice`].
pub(super) const SLICE: Time = secs(1);
/// The read success rate at which a slice counts as healthy.
pub const HEALTHY_SUCCESS_RATE: f64 = 0.99;
/// A view is stale if its visibility lag exceeds this.
pub const MAX_FRESH_LAG: Time = secs(5);

/// The measurements of the reads and scans that arrived in one phase.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Cache hits.
    pub hits: f64,
    /// The latencies of the reads that the store or a view served.
    pub misses: Latencies,
    /// Failed reads.
    pub failed: f64,
    /// Scans that depots sent.
    pub scans: u64,
    /// Scans that were acknowledged.
    pub accepted: u64,
    /// Acknowledgement latencies.
    pub ack_latencies: Latencies,
    /// Visibility lags, one for each scan and region. The phase before the fault has only the scans that became visible
    /// within it.
    pub visibility_lags: Latencies,
    /// Worker time used in this phase.
    pub worker_time_used: Time,
    /// Worker time available in this phase.
    pub worker_time_available: Time,
    /// Each second of the whole run. Only a trial fills this in.
    pub seconds: Vec<Slice>,
}

sim::merge!(Totals {
    hits,
    misses,
    failed,
    scans,
    accepted,
    ack_latencies,
    visibility_lags,
    worker_time_used,
    worker_time_available,
    seconds
});

impl Totals {
    /// All reads, including those that failed.
    pub fn reads(&self) -> f64 {
        self.hits + self.misses.len() as f64 + self.failed
    }

    /// The read success rate, from 0 to 1.
    pub fn read_success_rate(&self) -> f64 {
        1.0 - share(self.failed, self.reads())
    }

    /// Whether no read succeeded, in which case there are no latencies.
    pub fn none_answered(&self) -> bool {
        self.hits == 0.0 && self.misses.is_empty()
    }

    /// The fraction of scans that were acknowledged.
    pub fn acknowledged(&self) -> f64 {
        match self.scans {
            0 => 1.0,
            scans => self.accepted as f64 / scans as f64,
        }
    }

    /// The fraction of successful reads that were cache hits.
    pub fn hit_rate(&self) -> f64 {
        share(self.hits, self.hits + self.misses.len() as f64)
    }

    /// The latency of successful reads at quantile `q`. Every miss is slower than a hit.
    pub fn read_latency(&self, q: f64) -> Time {
        match models::composition::quantile_of_misses(q, self.hit_rate()) {
            Some(of_misses) if !self.misses.is_empty() => self.misses.quantile(of_misses),
            _ => HIT_LATENCY,
        }
    }

    /// Utilisation, from 0 to 1.
    pub fn utilisation(&self) -> f64 {
        share(self.worker_time_used.as_secs(), self.worker_time_available.as_secs())
    }
}

/// Divides `part` by `whole`, or returns 0 if `whole` is 0.
fn share(part: f64, whole: f64) -> f64 {
    if whole > 0.0 { part / whole } else { 0.0 }
}

/// The measurements of one second, for charts.
#[derive(Clone, Copy, Debug, Default)]
pub struct Slice {
    /// Reads that arrived in it.
    pub reads: f64,
    /// How many of them failed.
    pub failed: f64,
    /// Scans that arrived in it.
    pub scans: u64,
    /// How many of them were acknowledged.
    pub accepted: u64,
    /// The longest visibility lag among the scans that became visible in it.
    pub max_visibility_lag: Time,
}

sim::merge!(Slice { reads, failed, scans, accepted; largest max_visibility_lag });

impl Slice {
    /// Merges several slices.
    pub fn of(seconds: &[Slice]) -> Slice {
        let mut sum = Slice::default();
        seconds.iter().for_each(|second| sum.merge(second));
        sum
    }

    /// The read success rate from 0 to 1, if there were any reads.
    pub fn read_success_rate(&self) -> Option<f64> {
        (self.reads > 0.0).then(|| 1.0 - self.failed / self.reads)
    }

    /// The fraction of scans that were acknowledged, if there were any.
    pub fn acknowledged(&self) -> Option<f64> {
        (self.scans > 0).then(|| self.accepted as f64 / self.scans as f64)
    }

    /// The longest visibility lag in seconds, if any scan became visible.
    pub fn visibility_lag(&self) -> Option<f64> {
        (self.max_visibility_lag > Time::ZERO).then(|| self.max_visibility_lag.as_secs())
    }
}

/// Whether a view was stale in this slice.
pub fn is_stale(slice: &Slice) -> bool {
    slice.max_visibility_lag > MAX_FRESH_LAG
}

/// Returns a point for each 10 s window: its midpoint, and the value of its merged slices.
pub fn over_time(slices: &[Slice], value: impl Fn(&Slice) -> Option<f64>) -> Vec<(f64, f64)> {
    let windows = slices.chunks(10).map(Slice::of).enumerate();
    windows
        .filter_map(|(i, window)| Some((i as f64 * 10.0 + 5.0, value(&window)?)))
        .collect()
}

/// Seconds from `since` to the end of the last unhealthy slice, or 0 if there is none after it.
pub fn time_to_recover(slices: &[Slice], since: f64, is_unhealthy: impl Fn(&Slice) -> bool) -> f64 {
    let last = slices.iter().rposition(is_unhealthy);
    last.map_or(0.0, |i| ((i + 1) as f64 - since).max(0.0))
}

/// Whether any of the last ten slices is unhealthy, in which case the recovery time is only a lower bound.
pub fn is_still_unhealthy(slices: &[Slice], is_unhealthy: impl Fn(&Slice) -> bool) -> bool {
    slices.iter().rev().take(10).any(is_unhealthy)
}
