//! Illustrates a failure with the story of one rollout.

pub(crate) mod story;

use crate::model::policy::{Next, Observation};
use crate::model::system::journal::Entry;
use crate::model::system::{Minute, Outcome, System, in_hours, minutes};
use crate::verdicts::trial::{
    AVOIDABLE_FREEZE, DATA_FREEZE, DEADLINE, GOOD_CHANGES_STOPPED, HARM, MANUAL_REPAIRS, Measured,
};
use crate::verdicts::wording::format_harm;
use design_kit::example::{Draft, FailedRun, duration};
use figures::number;
use sim::Time;
use std::ops::Range;

/// The journal of one rollout.
#[derive(Default)]
struct Rollout {
    checks: Vec<(Observation, Next)>,
    minutes: Vec<Minute>,
    spikes: Vec<Range<Time>>,
}

/// How a rollout missed the unmet objective.
struct Failure {
    title: &'static str,
    at: Time,
    text: String,
}

pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let stops = &run.evidence.stops;
    let shows_misconception = match run.misconception {
        Some("down_by_the_change") => stops.down > 0,
        Some("any_alarm_is_true") => stops.down > 0 || stops.no_difference > 0,
        _ => true,
    };
    if !shows_misconception {
        return None;
    }
    let rollout = run.fold(|rollout: &mut Rollout, _, entry: &Entry| match entry {
        Entry::Checked(seen, next) => rollout.checks.push((*seen, *next)),
        Entry::Ended { minutes, spikes } => {
            rollout.minutes.clone_from(minutes);
            rollout.spikes.clone_from(spikes);
        }
    })?;
    let system = run.evidence.scenario.system.variant(run.seed);
    let outcome = run.evidence.totals.runs.first()?;
    let failure = match system.fault {
        Some(_) => damage(run, &rollout, outcome, &system)?,
        None => delay(run, outcome, &system)?,
    };
    let draft = Draft::story(failure.title, story::tell(&rollout, outcome, &system, failure));
    // The worksheet asks how much harm a leak and dormant rows cause once every machine has them.
    let is_everywhere = outcome.completed_at.is_some() && system.fault.is_some_and(|fault| fault.region.is_none());
    Some(if is_everywhere { draft.spoiler() } else { draft })
}

/// What a bad change cost.
fn damage(run: &FailedRun<'_, Measured>, rollout: &Rollout, outcome: &Outcome, system: &System) -> Option<Failure> {
    if *run.unmet == DATA_FREEZE || *run.unmet == AVOIDABLE_FREEZE {
        let crashes = if outcome.peak_down == 0 {
            "; the change has crashed no machine"
        } else {
            ""
        };
        let text = format!(
            "the fleet accepts no new data for {}{crashes}",
            duration(outcome.frozen_for())
        );
        return Some(Failure { title: "The kill switch froze all data", at: outcome.frozen_at?, text });
    }
    let last_failing = rollout.minutes.iter().rposition(|minute| minute.failing > 0.0)?;
    let at = minutes(last_failing as u64 + 1).min(system.end);
    let ending = if last_failing + 1 < rollout.minutes.len() {
        "the failures end"
    } else {
        "the run ends"
    };
    let limit = run.limit;
    if *run.unmet == MANUAL_REPAIRS {
        let repairs = number(outcome.manual_repairs.into(), 0, "manual repairs");
        let text = format!("{ending} after {repairs}; the limit is {limit}");
        return Some(Failure { title: "Machines needed manual repair", at, text });
    }
    let harm = format_harm(outcome.harm);
    let text = format!("{ending} after {harm} of harm; the limit is {limit}");
    (*run.unmet == HARM).then_some(Failure { title: "A bad change failed too many requests", at, text })
}

/// How a good change was stopped or held up.
fn delay(run: &FailedRun<'_, Measured>, outcome: &Outcome, system: &System) -> Option<Failure> {
    if let Some(at) = outcome.stopped {
        let text = "the change has no fault, but the rollout never completes".into();
        return Some(Failure { title: "A good change was stopped", at, text });
    }
    let at = outcome.completed_at.unwrap_or(system.end);
    let state = if outcome.completed_at.is_some() {
        "the rollout completes"
    } else {
        "the rollout is still not complete"
    };
    let text = format!("{state}; the deadline was {DEADLINE} h");
    let is_late = *run.unmet != GOOD_CHANGES_STOPPED && in_hours(at) > DEADLINE;
    is_late.then_some(Failure { title: "A good change missed its deadline", at, text })
}
