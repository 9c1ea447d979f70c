//! Looks for one standard change that removes the system's worst risk, and confirms it by rerunning the analysis.

mod changes;
mod recheck;

use super::Report;
use super::risk::Risk;
use crate::availability;
use crate::cause::Cause;
use crate::description::{MONTH, System};
use crate::executor::Executor;
use crate::faults::{FaultImpact, FaultSlo, is_affected};
use crate::format::span;
use crate::steady_state::SteadyState;
use changes::Change;

#[derive(Clone, Copy)]
enum Goal<'a> {
    MeetSlos,
    Recover(&'a FaultImpact),
    MeetFaultSlo(&'a FaultImpact),
    Isolate(usize),
    Replicate(usize),
    MeetAvailability,
    HalveImpact(&'a FaultImpact),
}

impl Report<'_> {
    pub(super) async fn best_change(&self, risk: Risk<'_>, executor: &Executor) -> String {
        let goal = match risk {
            // A search's runs are too short to see a rare collapse, so a fault has to trigger it.
            Risk::Collapse(_) => self
                .worst_fault()
                .filter(|worst| worst.recovery.can_stay_down())
                .map_or(Goal::MeetSlos, Goal::Recover),
            Risk::Storm(_) | Risk::MissesSlo => Goal::MeetSlos,
            Risk::StaysDown(worst) => Goal::Recover(worst),
            Risk::MissesFaultSlo(worst) => Goal::MeetFaultSlo(worst),
            Risk::HiddenDependency(p) => Goal::Isolate(p),
            Risk::Unreplicated(p) => Goal::Replicate(p),
            Risk::MissesAvailability => Goal::MeetAvailability,
            Risk::Outage(worst) => Goal::HalveImpact(worst),
            Risk::Unknown => return "None found.".into(),
        };
        let effect = self.effect(goal);
        // One case, because the search stops at the first change that works and breaks nothing.
        let search = |goal: &Goal<'_>| {
            let mut working = Vec::new();
            for (advice, changed) in self.changes(*goal) {
                if changed == *self.system || !self.achieves(*goal, &changed) {
                    continue;
                }
                let harm = self.harm_of(&changed);
                let is_harmless = harm.size() == (0, 0);
                working.push((advice, changed, harm));
                if is_harmless {
                    break;
                }
            }
            let (advice, changed, harm) = working.into_iter().min_by_key(|(.., harm)| harm.size())?;
            Some(format!(
                "{advice}{}. That {effect}{}.{}",
                self.price(&changed),
                self.downtime_saved(*goal, &changed),
                harm.warning()
            ))
        };
        let found = executor.sweep(&[goal], search).await.remove(0);
        found.unwrap_or_else(|| format!("None of the standard changes {effect}.{}", self.redesign(goal)))
    }

    /// A sentence on what to consider when no setting can meet the availability target. Otherwise empty.
    fn redesign(&self, goal: Goal<'_>) -> String {
        match (goal, self.largest_outage()) {
            (Goal::MeetAvailability, Some((name, _))) => {
                format!(" Look for a way to serve requests while {name} is down, or lower the target.")
            }
            (Goal::MeetAvailability, None) => " Look for a way to reduce or retry the errors.".into(),
            _ => String::new(),
        }
    }

    fn effect(&self, goal: Goal<'_>) -> String {
        match goal {
            Goal::MeetSlos => "meets every latency SLO at peak load".into(),
            Goal::Recover(worst) => format!("lets the system recover after {}", self.fault(worst)),
            Goal::MeetFaultSlo(worst) => format!("meets the SLO during “{}”", worst.fault.name),
            Goal::Isolate(p) => format!("removes the hidden dependency on {}", self.name(p)),
            Goal::Replicate(_) => "removes this single point of failure".into(),
            Goal::MeetAvailability => "meets the availability target".into(),
            Goal::HalveImpact(worst) => format!("cuts the outage by half or more when {}", self.fault(worst)),
        }
    }

    /// A clause for a change whose purpose is availability. Empty if users see no difference, as behind a queue.
    fn downtime_saved(&self, goal: Goal<'_>, changed: &System) -> String {
        let [before, after] = [self.availability.up, self.availability_of(changed)].map(|up| span((1.0 - up) * MONTH));
        match goal {
            Goal::Replicate(_) | Goal::MeetAvailability if before != after => {
                format!(", and cuts downtime from {before} to {after} a month")
            }
            _ => String::new(),
        }
    }

    fn availability_of(&self, changed: &System) -> f64 {
        availability::total(changed, &self.steady.in_use(self.system))
    }

    fn achieves(&self, goal: Goal<'_>, changed: &System) -> bool {
        let (system, effort) = (self.system, self.effort.for_search());
        match goal {
            Goal::MeetSlos => SteadyState::quick(changed, effort).meets_slos(changed) == Some(true),
            Goal::Recover(worst) => worst.recovers_in(system, changed, effort) == Some(true),
            Goal::MeetFaultSlo(worst) => {
                let fault = worst.fault.adapted(system, changed);
                FaultSlo::are_met(changed, &fault, effort) == Some(true)
                    && (changed.queues().next().is_none()
                        || FaultImpact::of(changed, &fault, effort).late_queue(changed).is_none())
            }
            Goal::Isolate(p) => self.isolates(p, changed),
            // Behind a queue, it changes availability only by a rounding error.
            Goal::Replicate(_) => self.availability_of(changed) > self.availability.up - 1e-12,
            Goal::MeetAvailability => system.up.is_some_and(|target| self.availability_of(changed) >= target),
            Goal::HalveImpact(worst) => {
                let outage = |one: &FaultImpact| Some(one.harm.max(one.recovery.time()?));
                let rerun = FaultImpact::of(changed, &worst.fault.adapted(system, changed), effort);
                outage(&rerun).is_some_and(|now| now < outage(worst).unwrap_or(worst.watched) / 2.0)
            }
        }
    }

    /// Whether the changed system recovers from a hang in `p`, and has no hidden dependency on it.
    fn isolates(&self, p: usize, changed: &System) -> bool {
        let Some(freeze) = self.freezes.iter().find(|freeze| freeze.component == p) else {
            return false;
        };
        let effort = self.effort.for_search();
        let report = Report::from_steady_state(changed, effort, SteadyState::quick(changed, effort));
        let rerun = FaultImpact::of(changed, &freeze.fault, effort);
        rerun.recovery.recovers() && report.hang(&rerun).is_some_and(|hang| !hang.is_hidden())
    }

    /// The changes to try, with those that cost nothing first.
    fn changes(&self, goal: Goal<'_>) -> Vec<Change> {
        let mut all = Vec::new();
        match goal {
            Goal::MeetSlos => {
                let cause = self.steady.collapse().map(|collapse| collapse.cause);
                all.extend(self.without(cause.or(self.steady.storm)));
                all.extend(self.more_capacity());
                all.extend(self.faster_component());
            }
            Goal::Recover(worst) | Goal::MeetFaultSlo(worst) | Goal::HalveImpact(worst) => {
                let is_faulty = |p| is_affected(self.system, &worst.fault, p);
                // Other changes only make a deadlock rarer, which one rerun would mistake for a cure.
                if matches!(worst.cause, Some(Cause::Deadlock { .. })) {
                    return Vec::from_iter(self.without(worst.cause));
                }
                all.extend(self.isolate_optional(is_faulty));
                all.extend(worst.effects.failed_over.first().and_then(|p| self.faster_failover(*p)));
                all.extend(self.faster_detection(worst));
                all.extend(self.mitigations());
                all.extend(self.without(worst.cause));
                let single = self.unreplicated().into_iter().find(|p| is_faulty(*p));
                all.extend(single.and_then(|p| self.redundancy(p)));
                all.extend(self.more_capacity());
                all.extend(self.capacity_for(&worst.fault));
            }
            Goal::Isolate(p) => {
                all.extend(self.isolate_optional(|faulty| faulty == p));
                // A call that one route requires can still use up the workers of the others.
                if self.system.calls.iter().any(|call| call.to == p && !call.optional) {
                    all.extend(self.isolate(|call| call.to == p));
                }
            }
            Goal::Replicate(p) => all.extend(self.redundancy(p)),
            Goal::MeetAvailability => {
                let cause = self.largest_outage().map(|(name, _)| name);
                if let Some(p) = self.system.components.iter().position(|one| Some(&*one.name) == cause) {
                    all.extend(self.faster_failover(p));
                    all.extend(self.redundancy(p));
                }
            }
        }
        all
    }
}
