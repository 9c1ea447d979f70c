//! The measurements of one run, and of pooled runs.

use super::hours;
use judge::Percent;
use sim::Time;

/// The state of a run at the start of a minute.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Minute {
    /// Share of the fleet that has the change, 0 to 1.
    pub exposed: f64,
    /// Share of the fleet's requests that fail because of the change, 0 to 1.
    pub failing: f64,
}

/// The measurements of one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outcome {
    /// The state at the start of each minute.
    pub minutes: Vec<Minute>,
    /// Failed requests because of the change: one fleet-minute is the whole fleet failing for a minute.
    pub harm: f64,
    /// The share of the fleet with the change, integrated over time, in fleet-hours.
    pub exposure: f64,
    /// When the change had reached every machine.
    pub completed_at: Option<Time>,
    /// When the policy or the on-call engineer stopped the change.
    pub stopped: Option<Time>,
    /// Whether the policy stopped it, rather than the on-call engineer.
    pub stopped_by_policy: bool,
    /// When the kill switch was activated.
    pub frozen_at: Option<Time>,
    /// When the on-call engineer was paged.
    pub paged_at: Option<Time>,
    /// When the first machine failed because of the change.
    pub first_failure: Option<Time>,
    /// The last time at which more than 1% of the fleet's requests failed because of the change.
    pub last_unhealthy: Option<Time>,
    /// Largest share of the fleet that had the change, 0 to 1.
    pub reach: f64,
    /// Machines that were repaired by hand.
    pub manual_repairs: u32,
    /// Loads requested by machines that the change had crashed.
    pub loads: u32,
    /// Crashed machines that recovered.
    pub recovered: u32,
    /// The peak number of machines that were down because of the change.
    pub peak_down: u32,
}

impl Outcome {
    /// How long the fleet accepted no new data. The kill switch freezes data for 8 hours.
    pub fn frozen_for(&self) -> Time {
        if self.frozen_at.is_some() { hours(8) } else { Time::ZERO }
    }

    /// Whether the policy activated the kill switch, rather than the on-call engineer.
    pub(crate) fn frozen_by_policy(&self) -> bool {
        self.frozen_at.is_some() && self.stopped_by_policy && self.frozen_at == self.stopped
    }

    /// Whether the kill switch was activated although the change crashed no machine.
    pub(crate) fn frozen_without_crash(&self) -> bool {
        self.frozen_at.is_some() && self.peak_down == 0
    }

    /// The time from the stop until at most 1% of requests failed. It is zero if the error rate never exceeded 1%.
    pub fn recovery(&self) -> Time {
        match (self.stopped, self.last_unhealthy) {
            (Some(stopped), Some(ill)) => ill - stopped.min(ill),
            _ => Time::ZERO,
        }
    }
}

/// The measurements of pooled runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Totals {
    /// The runs.
    pub runs: Vec<Outcome>,
}

impl sim::parts::Merge for Totals {
    fn merge(&mut self, other: &Self) {
        self.runs.extend_from_slice(&other.runs);
    }
}

impl Totals {
    /// The mean of a number over the runs.
    pub fn mean(&self, of: impl Fn(&Outcome) -> f64) -> f64 {
        self.runs.iter().map(of).sum::<f64>() / self.runs.len().max(1) as f64
    }

    /// The fraction of runs that satisfy a condition.
    pub fn share(&self, of: impl Fn(&Outcome) -> bool) -> f64 {
        self.mean(|run| f64::from(of(run)))
    }

    /// Share of the runs in which the policy stopped the change.
    pub fn stopped(&self) -> Percent {
        Percent::of(self.share(|run| run.stopped.is_some() && run.stopped_by_policy))
    }

    /// The mean of each run's peak share of the fleet with the change.
    pub fn reach(&self) -> Percent {
        Percent::of(self.mean(|run| run.reach))
    }

    /// The mean harm per run, in fleet-minutes.
    pub fn harm(&self) -> f64 {
        self.mean(|run| run.harm)
    }

    /// The mean rollout time. A rollout that never completes counts as taking until `end`.
    pub fn rollout_time(&self, end: Time) -> Time {
        let seconds = self.mean(|run| run.completed_at.unwrap_or(end).as_secs());
        Time::from_ms_f64(1_000.0 * seconds)
    }
}
