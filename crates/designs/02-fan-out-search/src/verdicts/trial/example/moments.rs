//! Lists the fault, and what happened to one leaf request of one query.

use super::{Run, Symptom};
use crate::model::policy::{Action, Observation};
use crate::model::system::MAX_POLICY_CALLS;
use crate::model::system::journal::{Entry, Response, Step};
use crate::verdicts::trial::measured;
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::fraction;
use figures::number;
use sim::{Time, secs};

/// Something that happened to the request for one shard.
type ShardStep = (Time, u16, Step);

pub(super) fn of(run: &Run<'_>, query: &Response) -> Option<Story> {
    let arrived = query.began;
    let steps = run
        .failed
        .fold(move |steps: &mut Vec<ShardStep>, at, entry: &Entry| match *entry {
            Entry::Request { began, shard, step } if began == arrived => steps.push((at, shard, step)),
            _ => {}
        })?;
    let responded = shards(&steps, |step| matches!(step, Step::Responded { .. }));
    let shard = if run.symptom == Symptom::ExtraRequests {
        let hedged = shards(&steps, |step| {
            matches!(step, Step::Decided { action: Action::Hedge, .. })
        });
        *hedged.get(hedged.len() / 2)?
    } else {
        let missing = (0..run.cell.leaves as u16).find(|shard| !responded.contains(shard));
        missing.or(responded.last().copied())?
    };

    let mut story = Story::default().in_seconds(3);
    add_background(&mut story, run, arrived);
    let mut calls = 0;
    for &(at, _, step) in steps.iter().filter(|(_, other, _)| *other == shard) {
        let request = |is_hedge| if is_hedge { "hedged" } else { "original" };
        let event = match step {
            Step::Decided { observation, action, machine } => {
                calls += 1;
                if calls == 1 {
                    let leaves = run.cell.leaves;
                    let text = format!("a query arrives; one of its {leaves} requests goes to leaf machine {machine}");
                    story.push(Event::new(at, text));
                }
                let decision = Event::decision(at, call(&observation, action));
                if calls == MAX_POLICY_CALLS && matches!(action, Action::AskAgain(_)) {
                    story.push(decision);
                    Event::new(at, format!("that is call {calls}, the last that a request gets"))
                } else {
                    decision
                }
            }
            Step::Responded { is_hedge } => {
                Event::new(at, format!("the {} request gets a response", request(is_hedge)))
            }
            Step::Rejected { is_hedge } => Event::new(
                at,
                format!(
                    "the {} request is rejected, because the leaf's queue is full",
                    request(is_hedge)
                ),
            ),
        };
        story.push(event);
    }
    let missing = run.cell.leaves as usize - responded.len();
    story.push(Event::failure(arrived + query.latency, outcome(run, query, missing)));
    Some(story)
}

/// The shards that had such a step, in order of time.
fn shards(steps: &[ShardStep], is_wanted: fn(&Step) -> bool) -> Vec<u16> {
    steps
        .iter()
        .filter(|(.., step)| is_wanted(step))
        .map(|(_, shard, _)| *shard)
        .collect()
}

/// Adds the fault, and how the root treated other queries.
fn add_background(story: &mut Story, run: &Run<'_>, arrived: Time) {
    let machine = run.cell.faulty_machine;
    if let Some(factor) = run.cell.slow_machine {
        story.push(Event::fault(
            Time::ZERO,
            format!("leaf machine {machine} is {factor}× slower than usual"),
        ));
    }
    if run.cell.machine_down {
        story.push(Event::fault(Time::ZERO, format!("leaf machine {machine} is down")));
    }
    if let Some(slowdown) = run.slowdown() {
        story.push(Event::fault(
            slowdown.from,
            format!("every leaf becomes {}× slower than usual", slowdown.factor),
        ));
        let end = slowdown.from + slowdown.lasting;
        if end < arrived {
            story.push(Event::new(end, "the leaves return to their usual speed"));
        }
    }
    let totals = measured(run.failed.evidence);
    match run.log.last_hedge {
        Some(last) if last + secs(1) < arrived => {
            story.push(Event::new(last, "the root sends its last hedged request of the run"));
            if let Some((at, observation)) = run.log.next_wait.filter(|(at, _)| *at < arrived) {
                story.push(Event::decision(at, call(&observation, Action::Wait)).then("this is for an earlier query"));
            }
        }
        _ if totals.hedges > 0 && run.symptom != Symptom::ExtraRequests => {
            let text = format!(
                "from here on, the root hedges {} of requests, at a median wait of {}",
                number(100.0 * totals.extra(), 2, "%"),
                duration(totals.hedge_delays.quantile(0.5))
            );
            story.push(Event::new(run.period.0, text));
        }
        _ => {}
    }
}

fn outcome(run: &Run<'_>, query: &Response, missing: usize) -> String {
    let latency = duration(query.latency);
    let leaves = run.cell.leaves;
    match run.symptom {
        Symptom::ExtraRequests => format!(
            "the query ends with {} of its {leaves} requests hedged; the measured period has {} extra requests",
            query.hedges,
            fraction(measured(run.failed.evidence).extra())
        ),
        _ if missing == 0 => format!("that was the query's last outstanding request, so the query takes {latency}"),
        _ => format!("after {latency}, the root responds without {missing} of the {leaves} shards, including this one"),
    }
}

/// Quotes a call to the policy.
pub(crate) fn call(observation: &Observation, action: Action) -> Call {
    let call = Call::new("decide")
        .time("waited", observation.waited)
        .input("leaves", observation.leaves)
        .input("still_waiting", observation.still_waiting)
        .input("requests_last_second", observation.requests_last_second)
        .input("hedges_last_second", observation.hedges_last_second);
    match action {
        Action::Hedge => call.returns("Hedge"),
        Action::Wait => call.returns("Wait"),
        Action::AskAgain(delay) => call.returns_variant("AskAgain", format_args!("AskAgain({})", duration(delay))),
    }
}
