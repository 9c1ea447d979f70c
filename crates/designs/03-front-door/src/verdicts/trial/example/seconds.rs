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
pub(super) struct Counts {
    pub(super) successes: u64,
    /// The successes that exceeded the limit. This is meaningful only if the limit is on latency.
    pub(super) slow: u64,
    pub(super) errors: u64,
    pub(super) timeouts: u64,
    pub(super) rejections: u64,
}

sim::merge!(Counts { successes, slow, errors, timeouts, rejections });

impl Counts {
    pub(super) fn requests(self) -> u64 {
        self.successes + self.errors + self.timeouts + self.rejections
    }
}

/// The weights at the start of a second, and the requests that arrived in it.
#[derive(Default)]
pub(super) struct Second {
    /// In order of server number.
    pub(super) weights: Vec<Weighed>,
    servers: Vec<Counts>,
    rejections: u64,
}

impl Second {
    pub(super) fn of(&self, server: usize) -> Counts {
        self.servers.get(server).copied().unwrap_or_default()
    }

    pub(super) fn total(&self) -> Counts {
        let mut total = Counts { rejections: self.rejections, ..Counts::default() };
        self.servers.iter().for_each(|counts| total.merge(counts));
        total
    }

    /// A server's fraction of the total weight, or 0 if every weight is 0.
    pub(super) fn share(&self, server: usize) -> f64 {
        let total: f64 = self.weights.iter().map(|weighed| weighed.weight.min(MAX_WEIGHT)).sum();
        if total > 0.0 {
            self.weights[server].weight.min(MAX_WEIGHT) / total
        } else {
            0.0
        }
    }
}

pub(super) fn read(failed: &FailedRun<'_, Measured>) -> Option<Vec<Second>> {
    let latency_limit = Time::from_ms_f64(failed.limit);
    failed.fold(move |seconds: &mut Vec<Second>, at, entry: &Entry| match *entry {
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
    })
}
