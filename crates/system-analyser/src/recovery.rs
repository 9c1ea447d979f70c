//! Decides whether a system recovered from a fault, from its on-time rate and a t-test on the drift of each backlog.

use crate::description::{Kind, System};
use crate::faults::{BASELINE, WINDOW};
use crate::run::{Count, Metrics, Run};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The system is healthy while its on-time rate is within this much of the baseline, allowing for sampling noise.
const TOLERANCE: f64 = 0.05;
/// After this many healthy slices, a later burst of late requests is no longer blamed on the fault.
const SUSTAINED: usize = 20;
/// The t-statistics at which a backlog counts as shrinking, as growing, and as shrinking at a well-measured rate.
const SHRINKING: f64 = -3.0;
const GROWING: f64 = 5.0;
const MEASURED: f64 = -8.0;

/// What happens after a fault ends.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Recovery {
    /// Healthy after this many seconds.
    After(f64),
    /// Still catching up when the run ended. Holds the extrapolated recovery time in seconds.
    Draining(f64),
    /// Unhealthy when the run ended, with no clear trend.
    Inconclusive,
    Never,
    /// Retries multiplied until the run had to be stopped.
    Aborted,
}

impl Recovery {
    pub fn recovers(self) -> bool {
        matches!(self, Recovery::After(_) | Recovery::Draining(_))
    }

    pub fn stays_down(self) -> bool {
        matches!(self, Recovery::Never | Recovery::Aborted)
    }
}

/// The drift of a backlog. Its level is a random walk, so the test uses its increments, which are nearly independent.
struct Trend {
    last: f64,
    per_slice: f64,
    t: f64,
}

impl Trend {
    fn of(slices: &Range<usize>, level: &dyn Fn(usize) -> f64) -> Trend {
        const STEPS: usize = 20;
        let (step, n) = (slices.len() / STEPS, STEPS as f64);
        let at = |i: usize| level(slices.start + i * step - 1);
        let mean = (at(STEPS) - at(0)) / n;
        let squares: f64 = (0..STEPS).map(|i| at(i + 1) - at(i) - mean).map(|r| r * r).sum();
        let std_err = (squares / (n - 1.0) / n).sqrt();
        Trend { last: at(STEPS), per_slice: mean / step as f64, t: mean / std_err.max(1e-9) }
    }

    fn slices_until(&self, level: f64) -> f64 {
        ((level - self.last) / self.per_slice).max(0.0)
    }
}

/// The part of a run that follows its fault.
pub(crate) struct Aftermath<'a> {
    pub(crate) system: &'a System,
    pub(crate) run: &'a Run,
    pub(crate) slices: Range<usize>,
    /// Seconds per slice.
    pub(crate) slice: f64,
}

impl Aftermath<'_> {
    /// Classifies the outcome. The first, shortest run needs stronger evidence, because a longer one can follow.
    pub(crate) fn recovery(&self, is_first_run: bool) -> Recovery {
        if self.run.is_aborted {
            return Recovery::Aborted;
        }
        let (backlogs, cold) = (self.trends(|level| level.waiting), self.trends(|level| level.lacks));
        let grows = |t: f64| backlogs.iter().any(|trend| trend.t > t && trend.last > 10.0);
        let is_growing = grows(GROWING);
        // A growing backlog eventually breaks any SLO, even one that is longer than the run.
        let is_suspect = is_growing || (is_first_run && grows(-SHRINKING));
        if let Some(healthy) = self.healthy_from().filter(|_| !is_suspect) {
            return Recovery::After(self.slice * (healthy - self.slices.start) as f64);
        }
        let watched = self.slices.len() as f64;
        let draining = |below: f64| {
            let shrinking = backlogs.iter().enumerate().filter(|(_, trend)| trend.t < below);
            shrinking
                .map(|(p, trend)| trend.slices_until(self.tolerated_backlog(p)))
                .reduce(f64::max)
        };
        // The trickle of fetches that survives a retry storm does not count as warming up.
        let warming = cold
            .iter()
            .filter(|trend| trend.t < SHRINKING)
            .map(|trend| trend.slices_until(0.0));
        let warming = warming
            .filter(|slices| !is_growing || *slices < 10.0 * watched)
            .reduce(f64::max);
        let remaining = draining(SHRINKING).into_iter().chain(warming).reduce(f64::max);
        match remaining {
            None if is_growing || (!is_first_run && self.is_amplified()) => Recovery::Never,
            // One backlog may grow only because another is draining into it.
            Some(slices) if !is_growing && (!is_first_run || draining(MEASURED) == remaining) => {
                Recovery::Draining(self.slice * (watched + slices))
            }
            _ => Recovery::Inconclusive,
        }
    }

    /// Whether a component still gets clearly more traffic than before the fault, as in a metastable failure.
    fn is_amplified(&self) -> bool {
        (0..self.system.parts.len()).any(|p| {
            let before = self.arrivals(p, BASELINE);
            let noise = 4.0 * (before.max(1.0) / BASELINE.len() as f64).sqrt();
            self.arrivals(p, self.tail()) > before + noise.max(0.2 * before)
        })
    }

    /// The last two thirds of the slices, which excludes the transient just after the fault.
    fn tail(&self) -> Range<usize> {
        self.slices.start + self.slices.len() / 3..self.slices.end
    }

    fn trends(&self, of: fn(&Metrics) -> f64) -> Vec<Trend> {
        (0..self.system.parts.len())
            .map(|p| Trend::of(&self.tail(), &|at| of(&self.run.metrics[at][p])))
            .collect()
    }

    /// Mean requests per slice.
    fn arrivals(&self, p: usize, slices: Range<usize>) -> f64 {
        self.run.sum(p, slices.clone(), |level| level.requests) / slices.len() as f64
    }

    /// The backlog at which requests are on time again.
    fn tolerated_backlog(&self, p: usize) -> f64 {
        let within = match self.system.parts[p].kind {
            Kind::Queue(promise) => promise.within,
            Kind::Service | Kind::Cache { .. } | Kind::Store | Kind::ThirdParty => {
                self.system.promise.within.min(self.system.calls[0].time_out)
            }
        };
        self.arrivals(p, BASELINE) * within / self.slice
    }

    fn is_unhealthy(&self, slices: Range<usize>) -> bool {
        let (baseline, these) = (
            Count::sum(&self.run.users[BASELINE]),
            Count::sum(&self.run.users[slices.clone()]),
        );
        let share = Count::sum([&baseline, &these]).share();
        let noise = 3.0 * (share * (1.0 - share) * (1.0 / baseline.total.max(1.0) + 1.0 / these.total.max(1.0))).sqrt();
        let mut metrics = self.system.parts.iter().zip(&self.run.metrics[slices.end - 1]);
        these.share() < baseline.share() - TOLERANCE.max(noise)
            || metrics.any(|(part, level)| matches!(part.kind, Kind::Queue(promise) if level.oldest > promise.within))
    }

    /// The slice from which the system stays healthy, if there is one.
    fn healthy_from(&self) -> Option<usize> {
        let last = self.slices.end - WINDOW;
        let mut latest = None;
        let is_amplified = self.is_amplified();
        for from in (self.slices.start..=last).filter(|from| self.is_unhealthy(*from..from + WINDOW)) {
            if !is_amplified && from > latest.unwrap_or(self.slices.start) + SUSTAINED {
                break;
            }
            latest = Some(from);
        }
        match latest {
            None => Some(self.slices.start),
            Some(from) if from == last => None,
            Some(from) => Some(
                (from..from + WINDOW)
                    .rfind(|at| self.is_unhealthy(*at..at + 1))
                    .unwrap_or(from)
                    + 1,
            ),
        }
    }
}
