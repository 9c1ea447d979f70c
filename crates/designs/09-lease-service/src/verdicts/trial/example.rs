//! Chooses the incident that illustrates a failure.

pub(crate) mod story;

use crate::model::policy::Kind;
use crate::model::system::journal::{Entry, Step, Who};
use crate::model::system::{Incident, IncidentKind, ROUND, System};
use crate::verdicts::trial::{CORRUPTED, DOWNTIME, Measured, behaviour};
use design_kit::example::{Draft, FailedRun, duration};
use design_kit::format::counted;
use sim::Time;
use std::ops::Range;

/// One step in the journal.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Moment {
    at: Time,
    who: Who,
    step: Step,
}

impl Moment {
    /// The result of a check.
    fn goes_on(&self) -> Option<bool> {
        match self.step {
            Step::Checked { goes_on, .. } => Some(goes_on),
            _ => None,
        }
    }

    /// The kind of an accepted request.
    fn accepted(&self) -> Option<Kind> {
        match self.step {
            Step::Requested { request, accepted: true, .. } => Some(request.kind),
            _ => None,
        }
    }

    /// Whether the policy skipped a round or rejected a request of the worker with the newest token.
    fn holds_up_holder(&self) -> bool {
        matches!(
            self.step,
            Step::Checked { goes_on: false, is_holder: true, .. }
                | Step::Requested { accepted: false, is_holder: true, .. }
        )
    }
}

/// One incident, and everything that led up to its end.
pub struct Case<'a> {
    /// Counts from 1.
    pub number: usize,
    incident: &'a Incident,
    steps: &'a [Moment],
    /// The steps of earlier incidents, which a policy may remember.
    earlier: &'a [Moment],
}

/// A run's steps, grouped by incident.
#[derive(Default)]
pub struct History {
    steps: Vec<Moment>,
    incidents: Vec<(Incident, Range<usize>)>,
}

impl History {
    /// Adds an entry from the journal.
    pub fn read(&mut self, at: Time, entry: &Entry) {
        match entry {
            &Entry::Step(who, step) => self.steps.push(Moment { at, who, step }),
            Entry::Ended(incident) => {
                let start = self.incidents.last().map_or(0, |(_, steps)| steps.end);
                self.incidents.push((**incident, start..self.steps.len()));
            }
        }
    }

    /// The incidents that `is_victim` selects.
    pub fn cases(&self, is_victim: impl Fn(&Incident) -> bool) -> Vec<Case<'_>> {
        let cases = self.incidents.iter().zip(1..).map(|((incident, steps), number)| Case {
            number,
            incident,
            steps: &self.steps[steps.clone()],
            earlier: &self.steps[..steps.start],
        });
        cases.filter(|case| is_victim(case.incident)).collect()
    }
}

/// The story of one incident that misses the unmet objective by itself.
pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let history = run.fold(History::read)?;
    let system = &run.evidence.scenario.system;
    if *run.unmet == CORRUPTED {
        corruption(&history, system, run.misconception)
    } else if behaviour::fails_without_fault(run.evidence, run.unmet) {
        let story = story::before_fault(history.cases(|_| true).first()?, system);
        Some(Draft::story("The lease holder was stopped before any fault", story))
    } else if *run.unmet == DOWNTIME {
        downtime(&history, system, run.limit)
    } else {
        orders(&history, system, run.limit)
    }
}

fn corruption(history: &History, system: &System, misconception: Option<&str>) -> Option<Draft> {
    let victims = history.cases(Incident::is_corrupted);
    // No clock check can stop a round that began before the handover, so such a round wouldn't show this mistake.
    let shows_misconception = |case: &&Case<'_>| {
        misconception != Some("a_lock_held_is_held")
            || story::late_round(case).is_some_and(|check| Some(check.at) > case.incident.granted)
    };
    let case = victims.iter().find(shows_misconception).or(victims.first())?;
    let title = format!("Incident {} corrupted the list", case.number);
    let draft = Draft::story(title, story::corruption(case, system)?).among(victims.len(), "incidents");
    // The worksheet asks when a pause corrupts the list.
    Some(if system.fault == IncidentKind::Pause {
        draft.spoiler()
    } else {
        draft
    })
}

fn orders(history: &History, system: &System, limit: f64) -> Option<Draft> {
    let victims = history.cases(|incident| incident.orders as f64 > limit);
    let case = victims.first()?;
    let orders = counted(case.incident.orders, "order");
    let title = format!(
        "In incident {}, the former holder sent {orders} without the lease",
        case.number
    );
    Some(Draft::story(title, story::orders(case, system)?).among(victims.len(), "incidents"))
}

fn downtime(history: &History, system: &System, limit: f64) -> Option<Draft> {
    let victims = history.cases(|incident| incident.downtime.as_secs() > limit);
    let case = typical_downtime(&victims, system)?;
    let title = format!(
        "Incident {} had {} of downtime",
        case.number,
        duration(case.incident.downtime)
    );
    Some(Draft::story(title, story::downtime(case, system)).among(victims.len(), "incidents"))
}

/// The median incident by how long the policy held up the lease holder. A slow handover can exceed the limit under any
/// policy, so an incident in which the policy held up nobody is never chosen.
pub fn typical_downtime<'a>(victims: &'a [Case<'a>], system: &System) -> Option<&'a Case<'a>> {
    // After a rejection, a worker does nothing until its next renewal.
    let held_up = |case: &&Case<'_>| ROUND * case.incident.skipped + system.renewal_interval * case.incident.rejected;
    let mut avoidable: Vec<_> = victims.iter().filter(|case| held_up(case) > Time::ZERO).collect();
    avoidable.sort_by_key(held_up);
    avoidable.get(avoidable.len() / 2).copied()
}
