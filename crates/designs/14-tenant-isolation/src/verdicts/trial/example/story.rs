//! Tells how poison spread, and words the events that every example shares.

use super::{Run, Symptom};
use crate::model::layout::WORKERS;
use crate::model::policy::Worker;
use crate::model::system::journal::Routing;
use crate::model::system::{Fault, TENANTS};
use crate::verdicts::uptime::DAY_SECONDS;
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::{list, percentage_near_limit};
use figures::number;
use judge::Percent;
use sim::Time;
use sim::parts::ratio;

const ROUTER: &str = "router";
const SHARD: &str = "shard";
const OTHERS: &str = "other workers";

/// Each poison request that crashed a worker. The story ends in the `victims`' failures, or else in the crashes.
pub(super) fn of_poison(run: &Run, victims: Option<&[usize]>) -> Option<Story> {
    let mut story = Story::new([ROUTER, SHARD, OTHERS]).in_seconds(2);
    story.push(clock(run).on(ROUTER));
    story.push(beginning(run).on(ROUTER));
    for routing in &run.tally.first_contacts {
        let worker = routing.target?;
        // Crashes outside the shard read alike, so that they fold.
        let (lane, text) = match routing.shard.contains(&worker) {
            true => (SHARD, format!("the poison request crashes worker {worker}")),
            false => (OTHERS, "the poison request crashes a worker outside its shard".into()),
        };
        story.push(decision(routing).on(ROUTER).message(ROUTER, lane).then(&text));
    }
    let (at, _) = *run.tally.crashes.last()?;
    let crashed = format!("{} of the {WORKERS} workers have crashed", run.tally.crashes.len());
    if let Some(victims) = victims {
        story.push(Event::new(at, crashed).on(OTHERS));
        story.push(Event::failure(at.max(run.tally.start.period.end), damage(run, victims)).on(ROUTER));
    } else {
        story.push(Event::failure(at, crashed).on(OTHERS));
    }
    Some(story)
}

/// Explains why the calls' `now` is smaller than the one that the policy saw.
pub(super) fn clock(run: &Run) -> Event {
    let days = run.tally.uptime.as_secs() / DAY_SECONDS as f64;
    Event::new(
        Time::ZERO,
        format!("the router has been up for {days:.1} days; `now` is shown from this point"),
    )
}

/// The start of the measured period.
pub(super) fn beginning(run: &Run) -> Event {
    let system = &run.system;
    let start = &run.tally.start;
    let at = start.period.start;
    let ids = list(start.ids[TENANTS..][..system.count].iter().copied());
    let senders = if system.count == 1 {
        format!("new tenant {ids} starts")
    } else {
        format!("new tenants {ids} start")
    };
    let load = format!("at {} utilisation", Percent::of(system.utilisation));
    let each = if system.count == 1 { "" } else { " each" };
    let text = match system.fault {
        Fault::None => return Event::new(at, format!("the fleet is {load}, with no fault")),
        Fault::Hardware => "hardware fails".into(),
        Fault::Poison => format!("{senders} sending poison"),
        Fault::Flood => format!("{senders} sending {}{each}", number(system.flood_rate, 0, "requests/s")),
    };
    Event::fault(at, format!("{load}, {text}"))
}

/// How these tenants' requests missed the unmet objective.
pub(super) fn damage(run: &Run, tenants: &[usize]) -> String {
    let counts = run.counts(tenants);
    let successes = |whose: &str, minimum: f64| {
        let rate = percentage_near_limit(
            Percent::of(ratio(counts.succeeded(), counts.arrived())),
            Percent(minimum),
        );
        format!(
            "{rate} of {whose} requests have succeeded; the minimum is {}%",
            (10.0 * minimum).round() / 10.0
        )
    };
    match run.symptom {
        Symptom::Latency(limit) => {
            let p99 = run.tally.p99(run.seconds()).unwrap_or_default();
            format!(
                "the regular tenants' p99 latency is {}; the limit is {}",
                duration(p99),
                duration(limit)
            )
        }
        Symptom::Goodput(minimum) => {
            let period = &run.tally.start.period;
            let goodput = counts.succeeded() as f64 / (period.end - period.start).as_secs();
            format!("the tenant's goodput has averaged {goodput:.1} requests/s; the minimum is {minimum}")
        }
        Symptom::TenantFailures(minimum) if tenants.len() == 1 => successes("the tenant's", minimum as f64),
        Symptom::TenantFailures(minimum) => successes(&format!("{} tenants'", tenants.len()), minimum as f64),
        Symptom::NewFailures(minimum) => successes("the new tenant's", minimum),
        Symptom::Failures(minimum) => successes("regular", minimum),
        Symptom::Shortfall { achievable, points } => {
            format!(
                "{}, {points} points below the achievable {achievable:.1}%",
                successes("regular", achievable - points)
            )
        }
    }
}

/// A call without its two workers.
pub(super) fn call(Routing { request, route, .. }: &Routing) -> Call {
    Call::new("route")
        .input("tenant", request.tenant)
        .input("now", number(request.now.as_secs(), 2, "s"))
        .returns(format_args!("{route:?}"))
}

/// A worker as a call's input.
pub(crate) fn worker_fields(Worker { up, in_flight, tenant_in_flight }: Worker) -> String {
    format!("{{ up: {up}, in_flight: {in_flight}, tenant_in_flight: {tenant_in_flight} }}")
}

fn decision(routing @ Routing { request, .. }: &Routing) -> Event {
    let call = call(routing)
        .input("first", worker_fields(request.first))
        .input("second", worker_fields(request.second));
    Event::decision(request.now, call)
}
