//! Sums up the journal by second, which is how long each set of weights applies.

use crate::model::rules::MAX_WEIGHT;
use crate::model::system::Outcome;
use crate::model::system::journal::{Entry, Weighed};
use crate::verdicts::trial::Measured;
use design_kit::example::FailedRun;
use sim::parts::{place, slice_at};
use sim::{Time, secs};

/// How requests ended.
#[derive(Clone, Copy, Default)]
pub(crate) struct Counts {
    pub(crate) successes: u64,
    /// The successes that exceeded the limit. This is meaningful only if the limit is on latency.
    pub(crate) slow: u64,
    pub(crate) errors: u64,
    pub(crate) timeouts: u64,
    pub(crate) rejections: u64,
}

sim::merge!(Counts { successes, slow, errors, timeouts, rejections });

impl Counts {
    pub(crate) fn requests(self) -> u64 {
        self.successes + self.errors + self.timeouts + self.rejections
    }
}

/// The weights at the start of a second, and the requests that arrived in it.
#[derive(Default)]
pub(crate) struct Second {
    /// In order of server number.
    pub(crate) weights: Vec<Weighed>,
    servers: Vec<Counts>,
    rejections: u64,
}

impl Second {
    pub(crate) fn of(&self, server: usize) -> Counts {
        self.servers.get(server).copied().unwrap_or_default()
    }

    pub(crate) fn total(&self) -> Counts {
        let mut total = Counts { rejections: self.rejections, ..Counts::default() };
        self.servers.iter().for_each(|counts| total.merge(counts));
        total
    }

    /// A server's fraction of the total weight, or 0 if every weight is 0.
    pub(crate) fn share(&self, server: usize) -> f64 {
        let total: f64 = self.weights.iter().map(|weighed| weighed.weight.min(MAX_WEIGHT)).sum();
        if total > 0.0 {
            self.weights[server].weight.min(MAX_WEIGHT) / total
        } else {
            0.0
        }
    }
}

pub(super) fn read(failed: &FailedRun<'_, Measured>) -> Option<Vec<Second>> {
    failed.fold(reader(Time::from_ms_f64(failed.limit)))
}

/// Adds each journal entry to its second. A success is slow if it exceeds `latency_limit`.
pub(crate) fn reader(latency_limit: Time) -> impl FnMut(&mut Vec<Second>, Time, &Entry) {
    move |seconds, at, entry| match *entry {
        Entry::Weighed(weighed) => slice_at(seconds, secs(1), at).weights.push(weighed),
        Entry::Rejected => slice_at(seconds, secs(1), at).rejections += 1,
        Entry::Completed { began, server, outcome } => {
            let counts = place(&mut slice_at(seconds, secs(1), began).servers, server);
            match outcome {
                Outcome::Succeeded => {
                    counts.successes += 1;
                    counts.slow += u64::from(at - began > latency_limit);
                }
                Outcome::Failed => counts.errors += 1,
                Outcome::TimedOut => counts.timeouts += 1,
            }
        }
    }
}
