//! Tells the story of a rollout, from its first stage until the failure.

use super::{Failure, Rollout};
use crate::model::policy::{Next, Observation};
use crate::model::system::{Fault, Outcome, System};
use crate::verdicts::wording::{FLEET, ROLLOUT, decision, machines};
use design_kit::example::{Event, Story, duration};
use judge::Percent;
use sim::Time;

const ON_CALL: &str = "on-call";

pub(super) fn tell(rollout: &Rollout, outcome: &Outcome, system: &System, failure: Failure) -> Story {
    let quality = if system.fault.is_some() { "bad" } else { "good" };
    let day = if system.spike_interval > Time::ZERO {
        ", on a noisy day with many unrelated restarts"
    } else {
        ""
    };
    let start = format!("a {quality} change goes to {}{day}", machines(system, 0));
    let mut events = vec![(
        Time::ZERO,
        Event::new(Time::ZERO, start).on(ROLLOUT).message(ROLLOUT, FLEET),
    )];

    // The first stage has machines in every region, so it is the first to fail.
    let fault = system.fault.filter(|_| outcome.first_failure.is_some());
    let onset = fault.map(|fault| system.read_from + fault.after);
    if let Some((fault, at)) = fault.zip(onset) {
        events.push((at, Event::fault(at, symptom(&fault, system)).on(FLEET)));
    }
    let shown = shown_checks(&rollout.checks, onset);
    let is_late = system.fault.is_none() && outcome.stopped.is_none();
    let mut previous: Option<usize> = None;
    for index in shown {
        let (seen, next) = &rollout.checks[index];
        let since = previous.map_or(Time::ZERO, |previous| rollout.checks[previous].0.since_start);
        events.extend(spike(rollout, since, seen.since_start, is_late));
        let holds = index - previous.map_or(0, |previous| previous + 1);
        let event = decision(seen, *next, holds, system, system.fault.is_none());
        events.push((seen.since_start, event));
        previous = Some(index);
    }
    events.extend(recovery(outcome, system));

    let mut story = Story::new([ROLLOUT, FLEET, ON_CALL]);
    for (_, event) in events.into_iter().filter(|(at, _)| *at <= failure.at) {
        story.push(event);
    }
    story.push(Event::failure(failure.at, failure.text).on(FLEET));
    story
}

/// The indices of the calls to show: all but `Hold`, the first after the fault's onset, and the last. A rollout that
/// only ever holds also shows its first.
pub fn shown_checks(checks: &[(Observation, Next)], onset: Option<Time>) -> Vec<usize> {
    let first_after = onset.and_then(|onset| checks.iter().position(|(seen, _)| seen.since_start > onset));
    let only_holds = checks.iter().all(|(_, next)| *next == Next::Hold);
    let anchor = first_after.or(only_holds.then_some(0));
    let is_shown = |&index: &usize| checks[index].1 != Next::Hold || Some(index) == anchor || index + 1 == checks.len();
    (0..checks.len()).filter(is_shown).collect()
}

/// The last spike between two calls, if the second call met it or the rollout was late.
fn spike(rollout: &Rollout, after: Time, call: Time, is_late: bool) -> Option<(Time, Event)> {
    let spikes = Vec::from_iter(
        rollout
            .spikes
            .iter()
            .filter(|spike| after < spike.start && spike.start <= call),
    );
    let last = spikes.last().filter(|last| is_late || last.contains(&call))?;
    let text = format!(
        "an unrelated spike raises errors on all machines for {}",
        duration(last.end - last.start)
    );
    let mut event = Event::fault(last.start, text).on(FLEET).until(last.end);
    if is_late && spikes.len() > 1 {
        event = event.then(&format!("it is the last of {} in this stage", spikes.len()));
    }
    Some((last.start, event))
}

fn symptom(fault: &Fault, system: &System) -> String {
    let fails = Percent::of(fault.fails);
    match fault.region {
        Some(region) => format!("the rows fail {fails} of requests on the updated machines in regions[{region}]"),
        None if !fault.crashes => format!(
            "after {} with the rows, a machine's error rate climbs to {fails} over {}",
            duration(fault.after),
            duration(fault.ramp)
        ),
        None if system.read_from > Time::ZERO => {
            "the rows are read for the first time, and crash every updated machine".into()
        }
        None => "the rows crash every machine that gets them, and again on each restart".into(),
    }
}

/// What the rollback and the on-call engineer did.
fn recovery(outcome: &Outcome, system: &System) -> Vec<(Time, Event)> {
    let mut events = Vec::new();
    if let Some(stopped) = outcome
        .stopped
        .filter(|_| outcome.stopped_by_policy && !outcome.frozen_by_policy())
    {
        let at = stopped + system.rollback_time;
        let mut event = Event::new(at, "the rollback has reached every running machine").on(FLEET);
        if outcome.peak_down > 0 && outcome.frozen_at.is_none_or(|frozen| at < frozen) {
            event = event.then(&format!(
                "crashed ones wait for manual repair, at {} an hour",
                system.repairs_per_hour
            ));
        }
        events.push((at, event));
    }
    if let Some((called, frozen)) = outcome
        .paged_at
        .zip(outcome.frozen_at)
        .filter(|_| !outcome.frozen_by_policy())
    {
        let text = format!(
            "at least {} of all requests fail, so the on-call engineer is paged",
            Percent::of(system.paging_threshold)
        );
        events.push((called, Event::new(called, text).on(ON_CALL).message(FLEET, ON_CALL)));
        let mut event = Event::new(frozen, "the engineer activates the kill switch")
            .on(ON_CALL)
            .message(ON_CALL, FLEET);
        if outcome.peak_down > 0 {
            event = event.then("crashed machines must restart");
        }
        events.push((frozen, event));
    }
    events
}
