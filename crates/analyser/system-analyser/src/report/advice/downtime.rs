//! Finds the standard change that saves the most downtime.

use super::Advice;
use super::changes::Change;
use crate::availability;
use crate::description::Call;
use crate::faults::Loss;
use crate::overload::{Limit, Utilisation};
use crate::report::{Outcome, Report};

/// Each candidate takes a rerun, so only this many of the largest causes of downtime get their own.
const MAX_CAUSES: usize = 3;
/// A change that leaves the target missed must save this fraction of what the largest cause of downtime costs.
const MIN_SAVING: f64 = 0.1;
/// Free and simple changes are tried first, so a later one must save this many times as much.
const CLEARLY_MORE: f64 = 1.1;

/// A change, and the simulated downtime that it could remove besides what the formula counts.
type Candidate = (Change, f64);

#[derive(Clone, Copy)]
struct Gain {
    meets_target: bool,
    /// As a fraction of the time.
    saved: f64,
}

impl Gain {
    fn beats(self, other: Gain) -> bool {
        if self.meets_target == other.meets_target {
            self.saved > CLEARLY_MORE * other.saved
        } else {
            self.meets_target
        }
    }
}

impl Report<'_> {
    /// Reruns each candidate that could beat the best so far. One that breaks no other SLO is preferred.
    pub(super) fn cut_downtime(&self) -> Option<Advice> {
        let (system, now) = (self.system, self.lowest_availability());
        let in_use = self.steady.in_use(system);
        let by_formula = availability::total(system, &in_use);
        let mut bar = Gain { meets_target: false, saved: MIN_SAVING * self.largest_cause().1 };
        let (mut harmless, mut harmful) = (None, None::<(Gain, _)>);
        for ((instruction, changed), removable) in self.downtime_candidates() {
            let at_best = self.availability.up + removable + availability::total(&changed, &in_use) - by_formula;
            let meets_target = system.availability_target.is_some_and(|target| at_best >= target);
            if changed == *system || !(Gain { meets_target, saved: at_best - self.availability.up }).beats(bar) {
                continue;
            }
            let changed = self.with_adapted_faults(&changed);
            let after = self.rerun_with_losses(&changed);
            let outcome = after.availability_verdict().map(|verdict| verdict.outcome);
            let gain = Gain { meets_target: outcome == Some(Outcome::Met), saved: after.lowest_availability() - now };
            if !gain.beats(bar) || after.is_unavailable_at_peak() {
                continue;
            }
            let harm = self.harm_of(&changed);
            let advice = Advice {
                instruction: instruction + &self.price(&changed),
                effect: self.downtime_effect(&after, outcome) + &harm.warning(),
            };
            if !harm.breaks_any() {
                (bar, harmless) = (gain, Some((advice, changed)));
            } else if harmful.as_ref().is_none_or(|(other, _)| gain.beats(*other)) {
                harmful = Some((gain, (advice, changed)));
            }
        }
        let (mut advice, changed) = harmless.or(harmful.map(|(_, found)| found))?;
        advice.effect += &self.recovery_warning(&changed);
        Some(advice)
    }

    fn downtime_effect(&self, after: &Report<'_>, outcome: Option<Outcome>) -> String {
        let [before, now] = [self, after].map(Report::downtime_figure);
        let cut = if before == now {
            format!("leaves {now} of downtime a month")
        } else {
            format!("cuts downtime from {before} to {now} a month")
        };
        match outcome {
            None => format!("{cut}."),
            Some(Outcome::Met) => format!("meets the availability target, and {cut}."),
            Some(Outcome::Missed) => {
                let rest = after.largest_cause().0;
                format!("{cut}, which still misses the availability target. Next, look at {rest}.")
            }
            Some(Outcome::TooClose | Outcome::Inconclusive) => {
                format!("{cut}, which may still miss the availability target.")
            }
        }
    }

    /// Settings first, and then what adds to the bill.
    fn downtime_candidates(&self) -> Vec<Candidate> {
        let system = self.system;
        let mut all = Vec::new();
        let mut add = |changes: Vec<Change>, removes: &dyn Fn(&Loss) -> bool| {
            let removable: f64 = self
                .corrections()
                .filter(|loss| removes(loss))
                .map(|loss| loss.downtime)
                .sum();
            all.extend(changes.into_iter().map(|change| (change, removable)));
        };
        let hangs = |loss: &Loss| !loss.hung.is_empty();
        let is_hung = |p: usize| self.corrections().any(|loss| loss.hung.contains(&p));
        let is_blocking = |call: &Call| self.is_blocking(call);
        add(self.timeouts(&|call| is_hung(call.to) || is_blocking(call)), &hangs);
        add(self.isolate(is_blocking), &|_| false);
        add(
            Vec::from_iter(self.retry(&|p| system.components[p].error_rate > 0.0)),
            &|_| false,
        );
        let overloads = |loss: &Loss| !hangs(loss) && loss.amplified().is_some();
        add(self.mitigations().collect(), &overloads);

        let causes = self.availability.causes.iter().take(MAX_CAUSES);
        let causes = causes.filter_map(|(name, _)| system.components.iter().position(|one| one.name == *name));
        for p in causes {
            let is_own = |loss: &Loss| loss.exposure.source(system) == self.name(p);
            add(Vec::from_iter(self.faster_failover(p)), &|_| false);
            add(self.timeouts(&|call| call.to == p), &is_own);
            add(self.redundancy_and_timeout(p), &is_own);
        }
        if let Some(loss) = self.corrections().find(|loss| overloads(loss)) {
            let is_alike = |other: &Loss| overloads(other) && other.amplification.0 == loss.amplification.0;
            add(Vec::from_iter(self.capacity_during(loss)), &is_alike);
        }
        all
    }

    /// Enough workers for the traffic that a loss diverts.
    fn capacity_during(&self, loss: &Loss) -> Option<Change> {
        let (p, times) = loss.amplified()?;
        let mut limits = self.steady.limits(self.system).into_iter();
        let workers = limits.find(|one| one.component == p && one.limit == Limit::Workers)?;
        self.raised(&[self.enlarged(Utilisation { ratio: times * workers.ratio, ..workers })?])
    }
}
