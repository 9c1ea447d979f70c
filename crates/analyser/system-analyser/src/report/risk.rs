//! Picks the system's worst risk, which the summary states and its best change addresses.

use super::fault_effects::when;
use super::{Finding, Mark, Outcome, Report};
use crate::cause::Cause;
use crate::description::{FaultKind, FaultTarget, Kind, MONTH};
use crate::faults::FaultImpact;
use crate::format::{capitalised, counted, list, share, span};
use crate::propagation::impact;
use crate::recovery::Recovery;
use crate::steady_state::Collapse;

/// The kinds of risk, most serious first.
#[derive(Clone, Copy)]
pub(super) enum Risk<'a> {
    Collapse(&'a Collapse),
    Storm(Cause),
    /// A backlog grows without limit at this component, but no latency SLO shows it.
    Backlog(usize),
    MissesSlo,
    StaysDown(&'a FaultImpact),
    MissesFaultSlo(&'a FaultImpact),
    HiddenDependency(usize),
    Unreplicated(usize),
    /// The availability target is missed, or hung calls cost more than a single point of failure does.
    Downtime,
    Outage(&'a FaultImpact),
    Unknown,
}

impl Report<'_> {
    pub(super) fn worst_risk(&self) -> Risk<'_> {
        let fault = self.worst_fault();
        let misses_slo = !self.is_healthy() || self.steady.meets_slos(self.system) == Some(false);
        let misses_availability = self.misses_availability();
        // A missed target outranks a weakness that isn't its main cause.
        let matters =
            |p: &usize| !misses_availability || self.largest_outage().is_some_and(|(name, _)| name == self.name(*p));
        let single = self.unreplicated().into_iter().find(matters).map(|p| {
            let own = self.availability.causes.iter().find(|(name, _)| name == self.name(p));
            match own {
                Some((_, downtime)) if self.hung_downtime() > *downtime => Risk::Downtime,
                _ => Risk::Unreplicated(p),
            }
        });
        let backlog = self.steady.overloads.iter().find(|overload| !overload.is_shed);
        let backlog = backlog.filter(|_| misses_slo && self.steady.meets_slos(self.system) == Some(true));
        let risks = [
            self.steady.collapse().map(Risk::Collapse),
            self.steady.storm.map(Risk::Storm),
            backlog.map(|overload| Risk::Backlog(overload.component)),
            misses_slo.then_some(Risk::MissesSlo),
            fault.filter(|one| one.recovery.can_stay_down()).map(Risk::StaysDown),
            fault.filter(|one| self.misses_fault_slo(one)).map(Risk::MissesFaultSlo),
            self.hidden_dependencies()
                .into_iter()
                .find(matters)
                .map(Risk::HiddenDependency),
            single,
            misses_availability.then_some(Risk::Downtime),
            fault.map(Risk::Outage),
        ];
        risks.into_iter().flatten().next().unwrap_or(Risk::Unknown)
    }

    /// Whether outages or errors miss the target. Failures at peak load are a matter of capacity instead.
    pub(super) fn misses_availability(&self) -> bool {
        let verdict = self.availability_verdict();
        verdict.is_some_and(|verdict| verdict.outcome == Outcome::Missed) && !self.is_unavailable_at_peak()
    }

    pub(super) fn risk_finding(&self, risk: Risk<'_>) -> Finding {
        let bad = |text, label| Finding { text, mark: Some(Mark::Bad(label)) };
        match risk {
            Risk::Collapse(collapse) => {
                let (trigger, cause) = (self.collapse_trigger(collapse), collapse.cause.describe(self.system));
                bad(
                    format!("{trigger}, and {cause} keep it going."),
                    collapse.cause.label("METASTABLE"),
                )
            }
            Risk::Storm(storm) => {
                let cause = storm.describe(self.system);
                bad(
                    format!("Even without a fault, {cause} overload the system."),
                    storm.label("RETRY STORM"),
                )
            }
            Risk::Backlog(p) => bad(
                format!(
                    "Even without a fault, the backlog at {} grows for as long as the peak lasts.",
                    self.name(p)
                ),
                "OVERLOADED",
            ),
            Risk::MissesSlo if !self.is_healthy() => {
                "The system fails at peak load even without a fault.".to_owned().into()
            }
            Risk::MissesSlo => {
                let missed = "The system misses an SLO at peak load even without a fault.";
                let stays_down = self.worst_fault().filter(|one| one.recovery.can_stay_down());
                match stays_down.map(|worst| self.fault_risk(worst)) {
                    Some(Finding { text, mark }) => Finding { text: format!("{missed} {text}"), mark },
                    None => missed.to_owned().into(),
                }
            }
            Risk::StaysDown(worst) | Risk::MissesFaultSlo(worst) | Risk::Outage(worst) => self.fault_risk(worst),
            Risk::HiddenDependency(p) => {
                let names = match self.hidden_dependencies() {
                    all if all.len() > 3 => format!(
                        "{} or {}",
                        self.name(p),
                        counted(&(all.len() - 1).to_string(), "other component")
                    ),
                    all => self.names(&all, "or"),
                };
                bad(
                    format!("A hang in {names} breaks the SLO for requests that can succeed without it."),
                    "HIDDEN HARD DEPENDENCY",
                )
            }
            Risk::Unreplicated(p) => {
                let each = if self.system.components[p].shards > 1.0 {
                    "Each shard of "
                } else {
                    ""
                };
                let text = format!(
                    "{each}{} has only one replica. If that fails, the work that needs it stops until it is restored.",
                    self.name(p)
                );
                bad(text, "SINGLE POINT OF FAILURE")
            }
            Risk::Downtime => {
                let missed = if self.misses_availability() {
                    "The availability target is missed. "
                } else {
                    ""
                };
                let (cause, downtime) = self.largest_cause();
                let loss = self.corrections().next();
                let why = loss.filter(|loss| loss.downtime > downtime / 2.0);
                format!(
                    "{missed}{} cause {} of downtime a month.{}",
                    capitalised(&cause),
                    span(downtime * MONTH),
                    why.map(|loss| self.loss_cause(loss)).unwrap_or_default()
                )
                .into()
            }
            Risk::Unknown => "Unknown: the system is too large to simulate its faults."
                .to_owned()
                .into(),
        }
    }

    fn fault_risk(&self, worst: &FaultImpact) -> Finding {
        let (fault, recovery) = (self.fault(worst), self.recovery_clause(worst));
        let mut text = if worst.recovery.can_stay_down() {
            let cause = worst
                .cause
                .map(|cause| format!(", because of {}", cause.describe(self.system)));
            format!("If {fault}, {recovery}{}.", cause.unwrap_or_default())
        } else if let Some(queue) = worst.late_queue(self.system).filter(|_| !self.misses_for_users(worst)) {
            format!(
                "If {fault}, items in {} wait for {} or more, and {recovery}.",
                self.name(queue),
                span(worst.oldest.1)
            )
        } else {
            let (on_time, when) = (share(worst.during.share()), when(worst).to_lowercase());
            format!("If {fault}, {on_time} of requests are on time {when}, and {recovery}.")
        };
        let mut losses = self.corrections().filter(|_| worst.fault.kind == FaultKind::Down);
        text.extend(
            losses
                .find(|loss| loss.exposure.target == worst.fault.target)
                .map(|loss| self.loss_cause(loss)),
        );
        text += &self.recovery_defaults(worst);
        Finding { text, mark: Some(worst.recovery.mark()).filter(|mark| !matches!(mark, Mark::Good(_))) }
    }

    /// The component or shared dependency that causes the most downtime, unless steady-state errors cause more.
    pub(super) fn largest_outage(&self) -> Option<(&str, f64)> {
        let (name, downtime) = self.availability.causes.first()?;
        // A component's figure includes its own errors.
        let has_errors = (self.system.components.iter()).any(|one| one.name == *name && one.error_rate > 0.0);
        let errors = self.availability.errors;
        (*downtime - if has_errors { errors } else { 0.0 } >= errors).then_some((name, *downtime))
    }

    /// What causes the most downtime, as a plural, and its unavailability.
    pub(super) fn largest_cause(&self) -> (String, f64) {
        match self.largest_outage() {
            Some((name, downtime)) => (format!("outages of {name}"), downtime),
            None => ("steady-state errors".into(), self.availability.errors),
        }
    }

    /// The components whose only replica users or a queue depend on, starting with the one that most requests need.
    pub(super) fn unreplicated(&self) -> Vec<usize> {
        let system = self.system;
        let is_single = |p: &usize| {
            let component = &system.components[*p];
            let mut widths = system
                .calls
                .iter()
                .filter(|call| call.to == *p)
                .map(|call| call.width(component));
            match component.kind {
                Kind::ThirdParty => false,
                // Once callers have given up on a cache, they use its backend, which may not cope.
                Kind::Cache { .. } => {
                    let whole = FaultTarget::Replicas { component: *p, count: 1.0 };
                    component.shards == 1.0
                        && (!system.fails_fast(*p) || self.corrections().any(|loss| loss.exposure.target == whole))
                }
                Kind::Service | Kind::Queue(_) | Kind::Store => {
                    component.replicas_per_shard == 1.0
                        && component.standby.is_none()
                        && (component.shards == 1.0 || widths.any(|(sent, needed)| sent == needed))
                }
            }
        };
        let needed = |p: usize| {
            let failures = impact(system, p, 1.0, true);
            let mut each = system.components.iter().zip(failures.downstream);
            let stalls_queue = each.any(|(component, fails)| matches!(component.kind, Kind::Queue(_)) && fails > 0.0);
            (failures.users > 0.0 || stalls_queue).then_some((p, failures.users))
        };
        let mut all: Vec<_> = (0..system.components.len())
            .filter(is_single)
            .filter_map(needed)
            .collect();
        all.sort_by(|a, b| b.1.total_cmp(&a.1));
        all.into_iter().map(|(p, _)| p).collect()
    }

    /// Names every single point of failure, whatever the worst risk is.
    pub(super) fn single_points_of_failure(&self) -> Option<Finding> {
        let all = self.unreplicated();
        let are = match all.len() {
            0 => return None,
            1 => "is not replicated, so it is",
            _ => "are not replicated, so each is",
        };
        Some(format!("{} {are} a single point of failure.", self.names(&all, "and")).into())
    }

    pub(super) fn names(&self, components: &[usize], conjunction: &str) -> String {
        list(
            &Vec::from_iter(components.iter().map(|p| self.name(*p).to_owned())),
            conjunction,
        )
    }

    pub(super) fn misses_fault_slo(&self, outcome: &FaultImpact) -> bool {
        self.misses_for_users(outcome) || outcome.late_queue(self.system).is_some()
    }

    fn misses_for_users(&self, outcome: &FaultImpact) -> bool {
        let mut verdicts = self.fault_verdicts(&outcome.fault).into_iter();
        verdicts.any(|one| one.outcome == Outcome::Missed)
    }

    /// Ranks by failure to recover, then by a missed SLO, then by the length of the outage.
    pub(super) fn worst_fault(&self) -> Option<&FaultImpact> {
        let weight = |one: &FaultImpact| {
            let (severity, seconds) = match one.recovery {
                Recovery::After(seconds) | Recovery::Draining(seconds) => (0, seconds),
                Recovery::Inconclusive => (0, one.watched),
                Recovery::Sometimes { .. } => (1, 0.0),
                Recovery::Never | Recovery::Aborted => (2, 0.0),
            };
            let is_own = severity > 0 && !one.fault.name.is_empty();
            ((severity, self.misses_fault_slo(one), is_own), one.harm.max(seconds))
        };
        let usable = self
            .outcomes
            .iter()
            .map(|(_, one)| one)
            .filter(|one| self.is_healthy() && self.is_representative(one));
        usable.reduce(|worst, one| if weight(one) > weight(worst) { one } else { worst })
    }
}
