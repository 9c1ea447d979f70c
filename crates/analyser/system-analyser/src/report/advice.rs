//! Looks for one standard change that removes the system's worst risk, and confirms it by rerunning the analysis.

mod candidates;
mod capacity;
mod changes;
mod recheck;

use super::risk::Risk;
use super::{Outcome, Report};
use crate::description::{FaultTarget, System};
use crate::executor::Executor;
use crate::faults::{Exposure, FaultImpact, FaultSlo, Loss};
use crate::steady_state::SteadyState;
use crate::{Effort, availability, overload};

#[derive(Clone, Copy)]
enum Goal<'a> {
    MeetSlos,
    Recover(&'a FaultImpact),
    MeetFaultSlo(&'a FaultImpact),
    Isolate(usize),
    Replicate(usize),
    MeetAvailability,
    /// Part of the way to the availability target.
    EndHang(&'a Loss),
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
            Risk::Storm(_) | Risk::Backlog(_) | Risk::MissesSlo => Goal::MeetSlos,
            Risk::StaysDown(worst) => Goal::Recover(worst),
            Risk::MissesFaultSlo(worst) => Goal::MeetFaultSlo(worst),
            Risk::HiddenDependency(p) => Goal::Isolate(p),
            Risk::Unreplicated(p) => Goal::Replicate(p),
            Risk::MissesAvailability => Goal::MeetAvailability,
            Risk::Outage(worst) => Goal::HalveImpact(worst),
            Risk::Unknown => return "None found.".into(),
        };
        // One case, because the search stops at the first change that works and breaks nothing.
        let advise = |goal: &Goal<'_>| {
            self.search(*goal).unwrap_or_else(|| {
                let mut hangs = self.corrections().filter(|loss| !loss.hung.is_empty());
                let hang = hangs.next().filter(|_| matches!(goal, Goal::MeetAvailability));
                let next_best = hang.and_then(|loss| self.search(Goal::EndHang(loss)));
                let next_best = next_best.map_or_else(|| self.redesign(*goal), |advice| format!(" {advice}"));
                format!("None of the standard changes {}.{next_best}", self.effect(*goal))
            })
        };
        executor.sweep(&[goal], advise).await.remove(0)
    }

    /// Tries settings, then the least capacity that works, and then a faster component.
    fn search(&self, goal: Goal<'_>) -> Option<String> {
        let effort = self.effort.for_search();
        let works = |changed: &System| changed != self.system && self.achieves(goal, changed, effort);
        // The least capacity that recovers once may have been lucky.
        let is_enough = |changed: &System| {
            let again = Effort { seed: !effort.seed, ..effort };
            works(changed) && (!matches!(goal, Goal::Recover(_)) || self.achieves(goal, changed, again))
        };
        let settings = self.changes(goal).into_iter().filter(|(_, changed)| works(changed));
        let capacity = self.capacity(goal).into_iter();
        let capacity = capacity.filter_map(|raises| self.least_capacity(raises, &is_enough));
        let faster = self.faster_component().filter(|_| matches!(goal, Goal::MeetSlos));
        let faster = faster.into_iter().filter(|(_, changed)| works(changed));
        let mut working = Vec::new();
        for (advice, changed) in settings.chain(capacity).chain(faster) {
            let harm = self.harm_of(&changed);
            let is_harmless = harm.size() == (0, 0);
            working.push((advice, changed, harm));
            if is_harmless {
                break;
            }
        }
        let (advice, changed, harm) = working.into_iter().min_by_key(|(.., harm)| harm.size())?;
        Some(format!(
            "{advice}{}. That {}{}.{}",
            self.price(&changed),
            self.effect(goal),
            self.downtime_saved(goal, &changed),
            harm.warning()
        ))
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

    fn has_hidden_backlog(&self) -> bool {
        matches!(self.worst_risk(), Risk::Backlog(_))
    }

    fn effect(&self, goal: Goal<'_>) -> String {
        match goal {
            Goal::MeetSlos if self.has_hidden_backlog() => "ends the overload".into(),
            Goal::MeetSlos => "meets every latency SLO at peak load".into(),
            Goal::Recover(worst) => format!("lets the system recover after {}", self.fault(worst)),
            Goal::MeetFaultSlo(worst) => format!("meets the SLO during “{}”", worst.fault.name),
            Goal::Isolate(p) => format!("removes the hidden dependency on {}", self.name(p)),
            Goal::Replicate(_) => "removes this single point of failure".into(),
            Goal::MeetAvailability => "meets the availability target".into(),
            Goal::EndHang(loss) => {
                let (who, are) = self.subject(loss.exposure.target);
                format!("keeps the system up while {who} {are} down")
            }
            Goal::HalveImpact(worst) => format!("cuts the outage by half or more when {}", self.fault(worst)),
        }
    }

    /// A clause for a change whose purpose is availability. Empty if users see no difference, as behind a queue.
    fn downtime_saved(&self, goal: Goal<'_>, changed: &System) -> String {
        if !matches!(goal, Goal::Replicate(_) | Goal::MeetAvailability | Goal::EndHang(_)) {
            return String::new();
        }
        let changed = self.with_adapted_faults(changed);
        let mut rerun = self.rerun(&changed);
        rerun.simulate_losses_while(|_| true);
        let ([lowest, highest], [lowest_after, highest_after]) =
            (self.availability_range(), rerun.availability_range());
        let [before, after] = [self, &rerun].map(Report::downtime_figure);
        if before == after {
            String::new()
        } else if lowest_after > highest {
            format!(", and cuts downtime from {before} to {after} a month")
        } else if highest_after < lowest {
            format!(", but raises downtime from {before} to {after} a month")
        } else {
            format!(", and leaves {after} of downtime a month")
        }
    }

    fn with_adapted_faults(&self, changed: &System) -> System {
        let faults = self
            .system
            .faults
            .iter()
            .map(|fault| fault.adapted(self.system, changed));
        System { faults: faults.collect(), ..changed.clone() }
    }

    /// A brief report on the steady state of a changed system.
    fn rerun<'a>(&self, changed: &'a System) -> Report<'a> {
        let effort = self.effort.for_search();
        Report::from_steady_state(changed, effort, SteadyState::quick(changed, effort))
    }

    fn meets_availability(&self, changed: &System) -> bool {
        let changed = self.with_adapted_faults(changed);
        let mut rerun = self.rerun(&changed);
        rerun.simulate_losses_while(Report::is_availability_in_doubt);
        rerun
            .availability_verdict()
            .is_some_and(|verdict| verdict.outcome == Outcome::Met)
    }

    /// Whether a run shows that losing `target` costs what the formula counts, or fails less than this share of requests.
    fn survives(&self, changed: &System, target: FaultTarget, failing: f64) -> bool {
        let in_use = self.steady.in_use(self.system);
        let all = Exposure::all(changed, &in_use, availability::total(changed, &in_use));
        all.into_iter().filter(|one| one.target == target).all(|exposure| {
            Loss::of(changed, exposure, self.effort).is_some_and(|loss| loss.downtime == 0.0 || loss.failing < failing)
        })
    }

    fn achieves(&self, goal: Goal<'_>, changed: &System, effort: Effort) -> bool {
        let system = self.system;
        let by_formula = |system: &System| availability::total(system, &self.steady.in_use(self.system));
        match goal {
            Goal::MeetSlos if self.has_hidden_backlog() && overload::is_unstable(changed) => false,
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
            Goal::Replicate(component) => {
                by_formula(changed) > by_formula(system) - 1e-12
                    && self.survives(changed, FaultTarget::Replicas { component, count: 1.0 }, 0.1)
            }
            Goal::MeetAvailability => {
                (system.up).is_some_and(|target| by_formula(changed) >= target && self.meets_availability(changed))
            }
            Goal::EndHang(loss) => self.survives(changed, loss.exposure.target, loss.failing / 2.0),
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
        let report = self.rerun(changed);
        let rerun = FaultImpact::of(changed, &freeze.fault, effort);
        rerun.recovery.recovers() && report.hang(&rerun).is_some_and(|hang| !hang.is_hidden())
    }
}
