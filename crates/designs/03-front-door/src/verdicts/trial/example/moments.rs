//! Lists the fault, one update of the weights, and what it did to one server's requests.

use super::cause::Cause;
use super::seconds::Counts;
use super::{Run, Symptom};
use crate::model::system::journal::Weighed;
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::{counted, fraction, grouped};
use figures::number;
use sim::{Time, secs};
use std::ops::Range;

/// How many seconds before a delay to look for the overload that caused it.
const MAX_QUEUE_AGE: usize = 10;

/// The way in which requests were harmed.
#[derive(Clone, Copy, PartialEq)]
enum Harm {
    Error,
    Timeout,
    Rejection,
    Slowness,
}

impl Harm {
    fn count(self, counts: Counts) -> u64 {
        match self {
            Harm::Error => counts.errors,
            Harm::Timeout => counts.timeouts,
            Harm::Rejection => counts.rejections,
            Harm::Slowness => counts.slow,
        }
    }
}

pub(super) fn of(run: &Run) -> Option<(Story, Cause)> {
    let mut events = Vec::new();
    let (second, cause) = match run.symptom {
        Symptom::Unused(server) => (add_unused(&mut events, run, server)?, Cause::Starved(server)),
        _ => match main_harm(run) {
            Harm::Rejection => (add_rejections(&mut events, run)?, Cause::NoServers),
            harm => add_harmed(&mut events, run, harm)?,
        },
    };
    // A fault comes before the decisions that are made at the same time.
    let mut story = Story::default().in_seconds(1);
    add_faults(&mut story, run, second);
    events.into_iter().for_each(|event| story.push(event));
    Some((story, cause))
}

fn measured(run: &Run) -> Range<usize> {
    run.system.measured_period.0.as_secs() as usize..run.seconds.len()
}

/// The most common harm that other weights could have avoided.
fn main_harm(run: &Run) -> Harm {
    let total = |harm: Harm| {
        measured(run)
            .map(|second| harm.count(run.seconds[second].total()))
            .sum::<u64>()
    };
    // Errors are unavoidable if they happen on every server, or if the healthy servers can't carry the load.
    let can_avoid_errors =
        run.symptom == Symptom::Errors && (1..run.system.servers as usize).contains(&run.system.faults.len());
    let worst = if total(Harm::Rejection) > total(Harm::Timeout) {
        Harm::Rejection
    } else {
        Harm::Timeout
    };
    match run.symptom {
        Symptom::Latency => Harm::Slowness,
        Symptom::Rejections => Harm::Rejection,
        // A stray timeout among thousands of errors is not the cause.
        _ if 20 * total(worst) <= total(Harm::Error) || (can_avoid_errors && total(Harm::Error) > total(worst)) => {
            Harm::Error
        }
        _ => worst,
    }
}

/// The second by which half of the harm had been done.
pub fn typical_second(mut seconds: Range<usize>, harm: &dyn Fn(usize) -> u64) -> Option<usize> {
    let total: u64 = seconds.clone().map(harm).sum();
    let mut so_far = 0;
    seconds.find(|&second| {
        so_far += harm(second);
        2 * so_far > total
    })
}

/// Shows the server whose requests suffered most, beside another, since weights are relative. Returns the second shown.
fn add_harmed(events: &mut Vec<Event>, run: &Run, harm: Harm) -> Option<(usize, Cause)> {
    let servers = 0..run.system.servers as usize;
    let count = |server, second: usize| harm.count(run.seconds[second].of(server));
    let server = servers
        .clone()
        .max_by_key(|&server| measured(run).map(|second| count(server, second)).sum::<u64>())?;
    // A faulty server's worst second may be its first, when nothing shows the fault yet.
    let typical = typical_second(measured(run), &|second| count(server, second))?;
    let is_faulty = run.is_faulty(server, typical);
    let worst = if is_faulty {
        typical
    } else {
        measured(run).max_by_key(|&second| count(server, second))?
    };
    // A queue outlasts the weights that built it, and those in force by then may be sound.
    let is_overloaded = |&second: &usize| {
        let rate = run.system.rate() * run.seconds[second].share(server);
        harm != Harm::Error && run.capacity(server, second).is_some_and(|capacity| rate > capacity)
    };
    let index = (worst.saturating_sub(MAX_QUEUE_AGE)..=worst)
        .rfind(is_overloaded)
        .unwrap_or(worst);
    let second = &run.seconds[index];

    let equal_share = 1.0 / f64::from(run.system.servers);
    let starved = (0..second.weights.len())
        .filter(|&other| second.share(other) < equal_share / 5.0)
        .count();
    // Compare it with a server that lost its traffic or, if it is faulty and few did, with a healthy one.
    let others = servers.filter(|other| *other != server);
    let by_share = |a: &usize, b: &usize| second.share(*a).total_cmp(&second.share(*b));
    let healthy = others
        .clone()
        .filter(|other| is_faulty && starved <= 1 && !run.is_faulty(*other, index));
    let other = healthy.max_by(by_share).or(others.min_by(by_share))?;
    events.push(decision(run, index, other));
    events.push(decision(run, index, server));

    let at = secs(index as u64);
    if starved > 1 {
        let text = format!(
            "{starved} servers each have under {} of the total weight",
            number(20.0 * equal_share, 0, "%")
        );
        events.push(Event::new(at, text));
    }
    let mut text = traffic(run, server, index);
    if index < worst {
        events.push(Event::new(at + secs(1), text));
        let requests = counted(run.seconds[worst].of(server).requests(), "request");
        text = format!("server {server} still has a queue, and gets {requests} in 1 s");
    }
    let harmed = count(server, worst);
    let ending = if harmed == 1 { "s" } else { "" };
    let harmed = grouped(harmed);
    text += &match harm {
        Harm::Slowness => format!("; {harmed} take{ending} over {} to succeed", run.latency_limit()),
        Harm::Timeout => format!("; {harmed} time{ending} out"),
        _ => format!("; {harmed} fail{ending} with an error"),
    };
    events.push(Event::failure(secs(worst as u64 + 1), text));
    Some((index, Cause::Traffic { server, other, second: index }))
}

fn traffic(run: &Run, server: usize, second: usize) -> String {
    let requests = counted(run.seconds[second].of(server).requests(), "request");
    let capacity = run.capacity(server, second);
    let capacity = capacity.map_or_else(String::new, |capacity| {
        format!(" and can handle about {}", capacity.round())
    });
    format!("in 1 s, server {server} gets {requests}{capacity}")
}

/// Shows a second in which every weight was 0, and returns it.
fn add_rejections(events: &mut Vec<Event>, run: &Run) -> Option<usize> {
    let rejections = |second: usize| run.seconds[second].total().rejections;
    let index = typical_second(measured(run), &rejections)?;
    let server = (0..run.system.servers as usize).find(|&server| !run.is_faulty(server, index));
    events.push(decision(run, index, server.unwrap_or(0)));
    let at = secs(index as u64);
    events.push(Event::new(at, "every other server's weight is also 0"));
    let text = format!(
        "in 1 s, the load balancer rejects {}",
        counted(rejections(index), "request")
    );
    events.push(Event::failure(at + secs(1), text));
    Some(index)
}

/// Shows when a server lost its traffic for good, and the last update. Returns the last second.
fn add_unused(events: &mut Vec<Event>, run: &Run, server: usize) -> Option<usize> {
    let last = run.seconds.len() - 1;
    let is_starved = |second: &usize| 100.0 * run.seconds[*second].share(server) < run.limit;
    if let Some(first) = (0..=last)
        .rev()
        .take_while(is_starved)
        .last()
        .filter(|first| *first < last)
    {
        events.push(decision(run, first, server).then("its share stays under the limit from here on"));
    }
    events.push(decision(run, last, server));
    let weighed = run.seconds[last].weights.get(server)?;
    let text = format!(
        "in the last 10 s, server {server} has {} of the {} successful requests",
        number(weighed.server.answers, 0, ""),
        number(weighed.fleet.answers, 0, "")
    );
    events.push(Event::failure(secs(last as u64), text));
    Some(last)
}

/// Adds the faults that began before the second that is shown.
fn add_faults(story: &mut Story, run: &Run, second: usize) {
    let faults = &run.system.faults;
    let Some((from, to)) = run.fault_period().filter(|(from, _)| *from <= secs(second as u64)) else {
        let text = format!(
            "every server is healthy; {} of requests fail wherever they go",
            fraction(run.system.errors)
        );
        return story.push(Event::new(Time::ZERO, text));
    };
    let fault = faults[0];
    if to < run.system.end {
        let text = format!(
            "{} servers start to fail in turn, for {} each",
            faults.len(),
            duration(fault.lasting)
        );
        story.push(Event::fault(from, text));
        return story.push(Event::new(to, "the last of them recovers, so every server is healthy"));
    }
    let effect = match fault.fails {
        0.0 => format!("take {}× as long", fault.slowdown),
        _ if fault.hangs => "hang".into(),
        _ => format!(
            "fail {} of requests, in {}",
            number(100.0 * fault.fails, 0, "%"),
            duration(fault.takes)
        ),
    };
    let initial = faults.iter().filter(|fault| fault.from == from).count();
    let text = match initial {
        1 => format!("server {} starts to {effect}", fault.first),
        count => format!("{count} of the {} servers start to {effect}", run.system.servers),
    };
    story.push(Event::fault(from, text));
    let begun = faults
        .iter()
        .map(|fault| fault.from)
        .filter(|from| *from <= secs(second as u64));
    if let Some(latest) = begun.clone().max().filter(|latest| *latest > from) {
        story.push(Event::fault(
            latest,
            format!("the fault has spread to {} servers", begun.count()),
        ));
    }
}

/// Quotes a call for a weight.
pub(crate) fn call(&Weighed { server, fleet, weight }: &Weighed) -> Call {
    let inputs = format!(
        "{{number: {}, check_ok: {}, open: {:.0}, answers: {:.0}, errors: {:.0}, mean_time: {}}}",
        server.number,
        server.check_ok,
        server.open,
        server.answers,
        server.errors,
        duration(server.mean_time)
    );
    Call::new("weight")
        .input("server", inputs)
        .input("fleet.servers", fleet.servers as u64)
        .input("fleet.failing", fleet.failing as u64)
        .input("fleet.answers", fleet.answers as u64)
        .input("fleet.errors", fleet.errors as u64)
        .time("fleet.mean_time", fleet.mean_time)
        .returns(if weight > 0.0 && weight < 0.01 {
            format!("{weight:.1e}")
        } else {
            number(weight, 2, "")
        })
}

fn decision(run: &Run, second: usize, server_number: usize) -> Event {
    let weighed = &run.seconds[second].weights[server_number];
    let server = weighed.server;
    let health = run.health(server.number, second);
    let share = fraction(run.seconds[second].share(server.number));
    Event::decision(secs(second as u64), call(weighed)).then(&format!(
        "server {}, which is {health}, has {share} of the total weight",
        server.number
    ))
}
