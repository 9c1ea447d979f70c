//! Lists the fault, one decision, and what all such decisions added up to.

use super::requests::{Request, Test, hit_rate, mean, share};
use super::{Run, Symptom};
use crate::model::policy::Replica;
use crate::model::rules::headroom;
use crate::model::setup::{QUESTION_TOKENS, RAMP_UP, Setup, TTFT_LIMIT};
use crate::verdicts::trial::cause::Cause;
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::{counted, fraction, grouped, list};
use sim::{Time, secs};

/// The fleet's state before a fault is summed up over this long.
const RECENT: Time = secs(30);
/// A percentage of fewer requests than this would mislead.
const MIN_SAMPLE: usize = 20;

pub(super) fn of(run: &Run, request: &Request) -> Story {
    let mut story = Story::default().in_seconds(1);
    add_setting(&mut story, run);
    story.push(decision(run, request));
    let mut end = run.measured_until();
    if let Some(ttft) = request.ttft.filter(|_| request.is_late()) {
        let text = format!(
            "its first token comes after {}; over {} is late",
            duration(ttft),
            duration(TTFT_LIMIT)
        );
        story.push(Event::new(request.arrived + ttft, text));
        end = end.max(request.arrived + ttft);
    }
    let pattern = match run.cause {
        Cause::UnusedReplica => unused(run),
        Cause::Spills => spills(run),
        Cause::Queueing => queueing(run),
        Cause::Rejections => rejections(run),
    };
    let [from, until] = [run.measured_from(), run.measured_until()].map(Time::as_secs);
    story.push(Event::new(
        end,
        format!("from {from:.0} to {until:.0}\u{202f}s, {pattern}"),
    ));
    if matches!(run.cause, Cause::Spills | Cause::Queueing) && run.symptom != Symptom::Misses {
        story.push(Event::new(end, throughput(run)));
    }
    if let Some(text) = imbalance(run).filter(|_| run.cause != Cause::UnusedReplica) {
        story.push(Event::new(end, text));
    }
    story.push(Event::failure(end, damage(run)));
    story
}

/// The workload, and the faults with the fleet's state before them.
fn add_setting(story: &mut Story, run: &Run) {
    let Setup { warm_up, cold_start, crashed, replicas, hot_share, rate, tenants, .. } = run.setup;
    if !run.setup.has_fault() {
        let tenants = counted(tenants as u64, "tenant");
        story.push(Event::new(
            Time::ZERO,
            format!("{replicas} replicas start to serve {tenants}, with empty caches"),
        ));
        story.push(Event::new(RAMP_UP, format!("the load doubles to {rate} requests/s")));
        return;
    }
    let recent = run.between(warm_up - RECENT, warm_up);
    if recent.iter().any(Request::is_completed) {
        let text = format!(
            "at {rate} requests/s, the hit rate is {} and the longest queue averages {:.1}",
            fraction(hit_rate(recent)),
            mean(recent, Request::longest_queue)
        );
        story.push(Event::new(warm_up - RECENT, text));
    }
    if let Some(tenant) = run.hot_tenant() {
        let text = format!(
            "tenant {tenant} starts to send {:.0}% of the requests",
            100.0 * hot_share
        );
        story.push(Event::fault(warm_up, text));
    }
    if crashed > 0 {
        story.push(Event::fault(
            warm_up,
            format!("a crash takes down {crashed} of the {replicas} replicas"),
        ));
        if warm_up + cold_start < run.measured_until() {
            story.push(Event::new(
                warm_up + cold_start,
                "the crashed replicas return, with empty caches",
            ));
        }
    }
}

fn decision(run: &Run, request: &Request) -> Event {
    let row = |Replica { id, in_flight, queued, has_prefix }: &Replica| {
        [
            id.to_string(),
            in_flight.to_string(),
            queued.to_string(),
            has_prefix.to_string(),
        ]
    };
    let call = Call::new("route")
        .input("tenant", request.tenant)
        .input("replicas", "below")
        .table(
            ["id", "in_flight", "queued", "has_prefix"],
            request.replicas.iter().map(row),
        )
        .returns(format_args!("{:?}", request.action));
    let mut consequence = match (request.chosen(), request.best_with_prefix()) {
        (Some(chosen), Some(warm)) if run.cause == Cause::Spills => format!(
            "replica {} has the prefix; replica {} must process {} tokens instead of {}, and store another copy",
            warm.id,
            chosen.id,
            grouped(run.setup.prefix_tokens + QUESTION_TOKENS),
            grouped(QUESTION_TOKENS)
        ),
        (Some(Replica { id, .. }), _) if !request.is_late() => format!("the request goes to replica {id}"),
        (Some(Replica { id, queued: 0, .. }), _) => format!("the request waits for memory on replica {id}"),
        (Some(Replica { id, queued, .. }), _) => {
            format!(
                "the request waits behind {} for a place in replica {id}'s batch",
                counted((*queued).into(), "other")
            )
        }
        (None, _) if request.is_rejected_early() => "the request fails while no replica has a queue".into(),
        (None, _) => match headroom(&request.replicas) {
            Some(Replica { id, has_prefix: true, .. }) => {
                format!("the request fails while replica {id} has its prefix and no queue")
            }
            Some(Replica { id, .. }) => format!("the request fails while replica {id} has the least load and no queue"),
            None => "the request fails".into(),
        },
    };
    if let Some(chosen) = request.chosen().filter(|_| run.cause == Cause::Queueing) {
        let has_headroom = |other: &&Replica| other.queued == 0 && 2 * other.in_flight < chosen.in_flight;
        let count = request.replicas.iter().filter(has_headroom).count();
        if count > 0 {
            let others = counted(count as u64, "replica");
            consequence += &format!("; the policy passed over {others} with no queue and under half as many in flight");
        }
    }
    Event::decision(request.arrived, call).then(&consequence)
}

fn unused(run: &Run) -> String {
    match &run.unused_replicas()[..] {
        [id] => format!("replica {id} is up, but gets no requests"),
        ids => format!("replicas {} are up, but get no requests", list(ids)),
    }
}

fn spills(run: &Run) -> String {
    let Setup { kv_tokens, prefix_tokens, tenants, .. } = run.setup;
    let spilled = fraction(share(run.measured(), &Request::is_spilled, &Request::is_completed));
    let eviction = match kv_tokens / prefix_tokens {
        capacity if capacity < tenants as u64 => format!(
            "a replica holds at most {capacity} of the {} prefixes, so new copies evict others and ",
            grouped(tenants as u64)
        ),
        _ => String::new(),
    };
    format!(
        "{spilled} of admitted requests are sent away from their prefix; {eviction}the hit rate is {}",
        fraction(hit_rate(run.measured()))
    )
}

fn queueing(run: &Run) -> String {
    if !run.measured().iter().any(Request::is_behind_a_queue) {
        return "no request is admitted behind another, but some wait too long for memory".into();
    }
    let late = |among: Test<'_>| fraction(share(run.measured(), &Request::is_late, among));
    let text = format!(
        "{} of requests are admitted behind a queue; {} of those are late",
        run.of_all(&Request::is_behind_a_queue),
        late(&Request::is_behind_a_queue)
    );
    let finds_none = |request: &Request| request.is_completed() && !request.is_behind_a_queue();
    match run.measured().iter().filter(|request| finds_none(request)).count() {
        ..MIN_SAMPLE => text,
        _ => format!("{text}, against {} of those that find none", late(&finds_none)),
    }
}

fn rejections(run: &Run) -> String {
    let text = format!("{} of requests are rejected", run.of_all(&Request::is_rejected));
    match share(run.measured(), &Request::is_rejected_avoidably, &Request::is_rejected) {
        0.0 => text,
        avoidable => format!(
            "{text}; for {} of those, the best replica has no queue",
            fraction(avoidable)
        ),
    }
}

/// Compares the load with what the fleet got through.
fn throughput(run: &Run) -> String {
    let period = run.measured_from()..run.measured_until();
    let has_started = |request: &&Request| {
        request
            .ttft
            .is_some_and(|ttft| period.contains(&(request.arrived + ttft)))
    };
    let [arrived, started] = [run.measured().len(), run.requests.iter().filter(has_started).count()]
        .map(|count| count as f64 / run.setup.window.as_secs());
    let longest = run.measured().iter().flat_map(Request::queues).max().unwrap_or(0);
    format!(
        "{arrived:.1} requests/s arrive, and the replicas start {started:.1} a second; the longest queue reaches {}",
        grouped(longest.into())
    )
}

/// Names a replica that had more than twice the others' load.
fn imbalance(run: &Run) -> Option<String> {
    let load = |replica: &Replica| {
        let in_flight = |request: &Request| request.replica(replica.id).map_or(0.0, |same| same.in_flight.into());
        (mean(run.measured(), in_flight), replica.id)
    };
    let mut loads = Vec::from_iter(run.measured().last()?.replicas.iter().map(load));
    loads.sort_by(|a, b| a.0.total_cmp(&b.0));
    let (most, id) = loads.pop()?;
    let others = loads.iter().map(|(load, _)| load).sum::<f64>() / loads.len() as f64;
    (most > 2.0 * others).then(|| {
        format!(
            "replica {id} averages {} in flight, and the others {others:.0}",
            counted(most.round() as u64, "request")
        )
    })
}

/// How the run missed the unmet objective.
fn damage(run: &Run) -> String {
    let result = match run.symptom {
        Symptom::NotOnTime => format!(
            "{} of requests are late and {} are rejected, so {} are on time",
            run.of_all(&Request::is_late),
            run.of_all(&Request::is_rejected),
            run.of_all(&Request::is_on_time)
        ),
        Symptom::Late => format!("{} of requests are late", run.of_all(&Request::is_late)),
        Symptom::EarlyRejections => {
            format!(
                "{} of requests are rejected while no replica has a queue",
                run.of_all(&Request::is_rejected_early)
            )
        }
        Symptom::Misses => format!(
            "{} of completed requests miss the cache",
            fraction(1.0 - hit_rate(run.measured()))
        ),
        Symptom::Starved(tenant) => {
            let own = || run.measured().iter().filter(|request| request.tenant == tenant);
            let on_time = own().filter(|request| request.is_on_time()).count();
            let rejected = own().filter(|request| request.is_rejected()).count();
            format!(
                "tenant {tenant}'s {} requests end with {rejected} rejected and {on_time} on time",
                own().count()
            )
        }
    };
    format!(
        "{result}; the {} is {}%",
        run.symptom.limit_name(),
        (10.0 * run.limit).round() / 10.0
    )
}
