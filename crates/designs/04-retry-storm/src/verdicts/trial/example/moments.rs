//! Lists the fault, and what happened to one request.

use super::cause::Cause;
use super::requests::{Decisions, Request, Requests};
use super::{Run, Symptom};
use crate::model::policy::{Counts, Next, Observation};
use crate::model::system::journal::Step;
use crate::model::system::{MAX_ATTEMPTS, ratio};
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::{counted, grouped, list};
use figures::number;
use sim::{Time, secs};

pub(super) fn of(run: &Run<'_>, requests: &Requests, request: &Request, cause: Cause) -> Story {
    let mut story = Story::default().in_seconds(1);
    let mut end = request.steps.last().map_or(request.arrived, |(at, _)| *at);
    if request.is_open() {
        end = end.max(request.arrived + run.system.user_deadline);
    }
    for fault in faults(run) {
        story.push(fault);
    }
    if let Some((name, _, to)) = run.fault().filter(|(_, _, to)| *to < end) {
        let ends = Event::new(to, format!("the {name} ends"));
        story.push(match backlog(run, requests.queued_before(to)) {
            Some(backlog) => ends.then(&backlog),
            None => ends,
        });
    }
    if cause == Cause::Decisions {
        story.push(decisions(run, requests));
    } else if let Some(retries) = earlier_retries(run, request) {
        story.push(retries);
    }
    story.push(arrival(run, request, cause));
    // Nothing could have saved a request that met a long queue. If it didn't add to that queue, quote a call that did.
    let is_bystander = cause == Cause::Queue && request.attempts() <= 1 && !request.is_open();
    if let Some(retry) = requests.worst_retry
        && is_bystander
        && retry.at < request.arrived
        && run.is_backlogged(retry.queued)
        && let Some(event) = decision(retry.at, &retry.step)
    {
        story.push(event.then(&format!(
            "{} of work is already queued",
            duration(run.work(retry.queued))
        )));
    } else {
        for event in request.steps.iter().filter_map(|(at, step)| decision(*at, step)) {
            story.push(event);
        }
    }
    story.push(Event::failure(end, outcome(run, request)));
    story
}

pub(crate) fn decision(at: Time, step: &Step) -> Option<Event> {
    let call = match step {
        Step::Rejected(observation) => call("may_send", observation).returns("Reject"),
        Step::Failed(observation, Next::GiveUp) => call("on_failure", observation).returns("GiveUp"),
        Step::Failed(observation, Next::Retry(delay)) => {
            call("on_failure", observation).returns_variant("Retry", format_args!("Retry({})", duration(*delay)))
        }
        _ => return None,
    };
    Some(Event::decision(at, call))
}

fn faults(run: &Run<'_>) -> impl Iterator<Item = Event> {
    let system = &run.system;
    let percent = |share: f64| number(100.0 * share, 0, "%");
    let loss = format!("the network starts to lose {} of attempts", percent(system.lost));
    let loss = (system.lost > 0.0).then(|| Event::fault(Time::ZERO, loss));
    let text = match system.slowdown {
        Some(slowdown) if slowdown.speed == 0.0 => Some("the dependency stalls".into()),
        Some(slowdown) => Some(format!(
            "the dependency slows to {} of its capacity",
            percent(slowdown.speed)
        )),
        None if system.dead_shard => Some(format!(
            "shard {} goes down, and fails every attempt",
            system.dead_shard_number
        )),
        None if system.failing > 0.0 => Some(format!("{} of attempts start to fail at once", percent(system.failing))),
        None => None,
    };
    let start = run.fault().map_or(Time::ZERO, |(_, from, _)| from);
    loss.into_iter().chain(text.map(|text| Event::fault(start, text)))
}

/// Sums up what the policy returned in the period that the objective measures.
fn decisions(run: &Run<'_>, requests: &Requests) -> Event {
    let (from, to) = run.period();
    let period = (from, to.min(run.system.end));
    let decisions = requests.decisions(period);
    let counts = Decisions::KINDS.map(|(name, count)| format!("{name} {}", counted(count(&decisions), "time")));
    let text = format!(
        "in the next {}, {} arrive, and your policy returns {}",
        duration(period.1 - from),
        counted(run.counts(period).requests, "request"),
        list(counts)
    );
    Event::new(from, text)
}

/// A policy may have stopped retrying by the time that the request arrives, so this shows what built its queue.
fn earlier_retries(run: &Run<'_>, request: &Request) -> Option<Event> {
    let (name, from, _) = run.fault()?;
    backlog(run, request.queued)?;
    let counts = run.counts((from, secs(request.arrived.as_secs() as u64).max(from)));
    let [requests, retries] = [counts.requests, counts.retries].map(grouped);
    let text = format!("since the {name} began, {requests} requests have caused {retries} retries");
    (counts.retries > 1).then(|| Event::new(request.arrived, text))
}

/// Other requests cause an overload, so this says what state the request met.
fn arrival(run: &Run<'_>, request: &Request, cause: Cause) -> Event {
    let event = Event::new(
        request.arrived,
        format!("a request for shard {} arrives", request.shard),
    );
    let Some(backlog) = backlog(run, request.queued) else {
        return event;
    };
    if cause != Cause::Queue {
        return event.then(&backlog);
    }
    // A retry budget is spent in bursts, as the policy's 10 s counters expire.
    let window = secs(10);
    let second = secs(request.arrived.as_secs() as u64);
    let load = run.counts((second - window, second)).attempts() as f64 / window.as_secs();
    event.then(&format!(
        "{backlog}; {} arrive each second, and the dependency can serve {}",
        number(load, 0, ""),
        number(capacity_at(run, request.arrived), 0, "")
    ))
}

fn capacity_at(run: &Run<'_>, time: Time) -> f64 {
    let slowdown = run
        .system
        .slowdown
        .filter(|slowdown| (slowdown.from..slowdown.end()).contains(&time));
    run.system.capacity() * slowdown.map_or(1.0, |slowdown| slowdown.speed)
}

/// Describes the dependency's queue, if it is long enough to matter.
fn backlog(run: &Run<'_>, queued: usize) -> Option<String> {
    run.is_backlogged(queued).then(|| {
        format!(
            "{} attempts are queued ({} of work, and the timeout is {})",
            grouped(queued as u64),
            duration(run.work(queued)),
            duration(run.system.timeout)
        )
    })
}

fn outcome(run: &Run<'_>, request: &Request) -> String {
    let attempts = match request.attempts() {
        0 => "without being sent".into(),
        1 => "after 1 attempt".into(),
        count if count == MAX_ATTEMPTS as usize => format!("after {count} attempts, the most allowed"),
        count => format!("after {count} attempts"),
    };
    let ending = match request.latency() {
        Some(latency) if latency > run.system.user_deadline => {
            format!("gets a response {attempts}, but the user has left")
        }
        Some(latency) => format!("succeeds {attempts}, in {}", duration(latency)),
        None if request.is_open() => format!("has no response {attempts}, and the user has left"),
        None => format!("fails {attempts}"),
    };
    let context = match (run.symptom, run.fault()) {
        (Symptom::NoRecovery, Some((name, _, to))) => {
            format!(
                "; it arrived {} after the {name} ended",
                number((request.arrived - to).as_secs(), 0, "s")
            )
        }
        (Symptom::Amplification, _) => {
            let counts = run.counts(run.period());
            let amplification = number(ratio(counts.attempts(), counts.requests), 1, "×");
            format!("; in the worst 5 s, attempts outnumber new requests {amplification}")
        }
        (Symptom::Rejections, _) => ", although its shard is healthy".into(),
        _ => String::new(),
    };
    format!("the request {ending}{context}")
}

fn call(function: &'static str, observation: &Observation) -> Call {
    let counts = |Counts { first_tries, retries, successes, failures }| {
        format!("{{first_tries: {first_tries}, retries: {retries}, successes: {successes}, failures: {failures}}}")
    };
    Call::new(function)
        .input("tries", observation.tries)
        .input("failure", format_args!("{:?}", observation.failure))
        .time("waited", observation.waited)
        .input("now", number(observation.now.as_secs(), 1, "s"))
        .input("shard", observation.shard)
        .input("random", number(observation.random, 2, ""))
        .input("process", counts(observation.process))
        .input("this_shard", counts(observation.this_shard))
}
