//! The measurements of a run.

pub use sim::parts::ratio;
use sim::parts::slices_between;
use sim::{Latencies, Time, secs};

/// Length of a slice.
pub(super) const SLICE: Time = secs(1);

/// The outcomes of the requests sent in one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slice {
    /// Requests sent.
    pub requests: u64,
    /// Requests that succeeded within the timeout.
    pub succeeded: u64,
}

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// Requests sent in the measurement period.
    pub requests: u64,
    /// Requests that succeeded within the timeout.
    pub answered: u64,
    /// Requests that returned an error.
    pub errors: u64,
    /// Requests that timed out.
    pub timed_out: u64,
    /// Requests that were sent to no server.
    pub rejected: u64,
    /// Requests sent to each server.
    pub sent: Vec<u64>,
    /// Failed requests, by server.
    pub failures: Vec<u64>,
    /// The latencies of successful requests.
    pub latencies: Latencies,
    /// The outcomes in each second of the whole run.
    pub slices: Vec<Slice>,
    /// The total service time of the work that began in the measurement period.
    pub busy_time: Time,
    /// The length of the measurement period so far.
    pub span: Time,
}

sim::merge!(Slice { requests, succeeded });
sim::merge!(Totals {
    runs,
    requests,
    answered,
    errors,
    timed_out,
    rejected,
    sent,
    failures,
    latencies,
    slices,
    busy_time,
    span
});

impl Totals {
    /// The fraction of requests that failed, timed out or were rejected.
    pub fn error_rate(&self) -> f64 {
        ratio(self.errors + self.timed_out + self.rejected, self.completed())
    }

    /// The fraction of requests that succeeded within the timeout.
    pub fn success_rate(&self) -> f64 {
        ratio(self.answered, self.completed())
    }

    /// Requests whose outcome is known.
    fn completed(&self) -> u64 {
        self.answered + self.errors + self.timed_out + self.rejected
    }

    /// The fraction of requests that were sent to one server.
    pub fn share(&self, server: usize) -> f64 {
        ratio(self.sent.get(server).copied().unwrap_or(0), self.sent.iter().sum())
    }

    /// The mean number of busy workers in the measurement period.
    pub fn busy_workers(&self) -> f64 {
        self.busy_time.as_secs() / self.span.as_secs().max(1e-9)
    }

    /// The success rate of the requests sent in a range of whole seconds, from 0 to 1.
    pub fn success_rate_between(&self, from: Time, to: Time) -> f64 {
        let mut sum = Slice::default();
        slices_between(&self.slices, SLICE, from, to)
            .iter()
            .for_each(|slice| sum.merge(slice));
        ratio(sum.succeeded, sum.requests)
    }
}
