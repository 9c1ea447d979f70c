//! Lists the faults, the load on the database, and the decisions about one key.

use super::misses::{Log, Miss};
use super::{Run, Symptom, cause};
use crate::model::policy::{Observation, OnError, OnMiss};
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{SLICE, System};
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::grouped;
use sim::{Time, secs};

type Timed = (Time, Entry);

pub(super) fn of(run: &Run<'_>, log: &Log) -> Option<Story> {
    let miss = log.victim(run.symptom, run.failed.misconception)?;
    let until = miss.at + run.system.timeout;
    let history = run
        .failed
        .entries(move |at, entry: &Entry| entry.key == miss.key && at <= until)?;

    // Only what happened since the key's entry was last filled is relevant.
    let is_fill = |(_, entry): &Timed| matches!(entry.step, Step::Filled);
    let (before, after) = history.split_at(history.partition_point(|(at, _)| *at < miss.at));
    let before = before.rsplit(is_fill).next()?;
    let filled_at = after.iter().find(|timed| is_fill(timed)).map(|(at, _)| *at);
    let after = after.split(is_fill).next()?;

    let mut story = Story::default().in_seconds(3);
    add_faults(&mut story, run.system, miss.at);
    add_load(&mut story, run, log, &miss);
    let failure = match run.symptom {
        Symptom::Duplicates => {
            let recent = before.partition_point(|(at, _)| *at + run.system.timeout < miss.at);
            add_duplicates(&mut story, &before[recent..], after, filled_at)
        }
        Symptom::Retries => add_retries(&mut story, after),
        _ => add_request(&mut story, run, &miss, before, after),
    }?;
    story.push(failure);
    Some(story)
}

fn is_fetch((_, entry): &&Timed) -> bool {
    matches!(entry.step, Step::Missed { action: OnMiss::Fetch, .. })
}

fn is_failure((_, entry): &&Timed) -> bool {
    matches!(entry.step, Step::Failed { .. })
}

fn is_retry((_, entry): &&Timed) -> bool {
    matches!(entry.step, Step::Failed { action: OnError::Retry, .. })
}

fn add_faults(story: &mut Story, system: &System, until: Time) {
    let System { fault_start, outage, cold_nodes, nodes, change_rate, .. } = *system;
    if cold_nodes > 0 {
        story.push(Event::fault(
            fault_start,
            format!("{cold_nodes} of the {nodes} cache nodes restart cold"),
        ));
    }
    if change_rate > 0.0 {
        story.push(Event::fault(
            fault_start,
            format!("keys 1 to 10, the hottest, start to change {change_rate} times a second each"),
        ));
    }
    if outage > Time::ZERO {
        story.push(Event::fault(fault_start, "the database starts to return only errors"));
        if fault_start + outage < until {
            story.push(Event::new(fault_start + outage, "the database recovers"));
        }
    }
}

/// Other keys' queries cause an overload, so this says what state the request met.
fn add_load(story: &mut Story, run: &Run<'_>, log: &Log, miss: &Miss) {
    let Some(last_fetch) = log.last_fetch else {
        return story.push(Event::new(
            Time::ZERO,
            "no query is sent in the whole run, so on_error is never called",
        ));
    };
    if last_fetch.0 + SLICE < miss.at {
        story.push(event(&last_fetch).then("no later miss sends a query"));
        if let Some(failure) = log.last_failure.filter(|(at, _)| (last_fetch.0..miss.at).contains(at)) {
            story.push(event(&failure));
        }
        return;
    }
    story.push(cause::moment(run, log, secs(miss.at.as_secs() as u64)));
}

/// Adds the queries that were sent to refill one entry, and returns the failure.
fn add_duplicates(story: &mut Story, before: &[Timed], after: &[Timed], filled_at: Option<Time>) -> Option<Event> {
    let steps = || before.iter().chain(after);
    if let Some(change) = before.iter().find(|(_, entry)| matches!(entry.step, Step::Changed)) {
        story.push(event(change));
    }
    let fetches = || steps().filter(is_fetch);
    // The other query in flight may be older than this history, and one query is no duplicate.
    fetches().nth(1)?;
    fetches().for_each(|fetch| story.push(event(fetch)));
    let (last, entry) = fetches().next_back()?;
    let sent = format!(
        "{} queries have been sent for key {}",
        grouped(fetches().count() as u64),
        entry.key + 1
    );
    Some(match filled_at {
        Some(at) => Event::failure(at, format!("one result refills the entry, but {sent}")),
        None => Event::failure(*last, format!("{sent}, and its entry is still not refilled")),
    })
}

/// Adds a query and its retries, and returns the failure.
fn add_retries(story: &mut Story, after: &[Timed]) -> Option<Event> {
    let first = after.iter().find(is_fetch)?;
    story.push(event(first));
    let retries = || after.iter().filter(is_retry);
    retries().for_each(|retry| story.push(event(retry)));
    let (last, entry) = retries().next_back()?;
    let count = grouped(retries().count() as u64);
    let text = format!(
        "in {}, the number of failed queries for key {} reaches {count}",
        duration(*last - first.0),
        entry.key + 1
    );
    Some(Event::failure(*last, text))
}

/// Adds one request, with the earlier decisions that left its key in this state, and returns the failure.
fn add_request(story: &mut Story, run: &Run<'_>, miss: &Miss, before: &[Timed], after: &[Timed]) -> Option<Event> {
    let deletion = before
        .iter()
        .find(|(_, entry)| matches!(entry.step, Step::Failed { action: OnError::Delete, .. }));
    if let Some(deletion) = deletion {
        story.push(event(deletion));
    } else if miss.action != OnMiss::Fetch || run.symptom == Symptom::Repeats {
        let last_query = &before[before
            .iter()
            .rposition(|timed| is_fetch(&timed))
            .unwrap_or(before.len())..];
        for timed in last_query
            .first()
            .into_iter()
            .chain(last_query.iter().rfind(is_failure))
        {
            story.push(event(timed));
        }
    }

    let decision = event(
        after
            .iter()
            .find(|(_, entry)| matches!(entry.step, Step::Missed { .. }))?,
    );
    story.push(match miss.in_flight {
        0 if miss.action == OnMiss::Wait => decision.then("no query for it is in flight"),
        0 => decision,
        1 => decision.then("1 query for it is already in flight"),
        count => decision.then(&format!("{count} queries for it are already in flight")),
    });
    let failure = |at, text: &str| Some(Event::failure(at, text));
    match (run.symptom, miss.action) {
        (Symptom::Repeats, _) => failure(miss.at, "the database gets another query for the same key"),
        (Symptom::Staleness, _) => {
            let text = format!(
                "the request gets an entry that has been stale for at least {}",
                duration(miss.stale_for?)
            );
            failure(miss.at, &text)
        }
        (_, OnMiss::Fetch | OnMiss::Wait) => {
            // A key's queries fail in the order in which they were sent.
            let earlier = if miss.action == OnMiss::Fetch {
                miss.in_flight as usize
            } else {
                0
            };
            let Some(failed @ (at, entry)) = after.iter().filter(is_failure).nth(earlier) else {
                return failure(miss.at + run.system.timeout, "the request times out with no result");
            };
            story.push(event(failed));
            match entry.step {
                Step::Failed { action: OnError::Retry, .. } => {
                    let later = after.iter().filter(is_retry).filter(|(later, _)| later > at);
                    later.for_each(|retry| story.push(event(retry)));
                    failure(miss.at + run.system.timeout, "the request times out with no result")
                }
                Step::Failed { action: OnError::Delete, .. } => {
                    failure(*at, "the request fails, and later requests for the key find no entry")
                }
                Step::Failed { observation, .. } if observation.has_copy => {
                    failure(*at, "the request fails, and the key's entry stays stale")
                }
                _ => failure(*at, "the request fails, and the key still has no entry"),
            }
        }
        (_, OnMiss::ServeStale) => failure(miss.at, "there is no entry to serve, so the request fails"),
        _ => failure(miss.at, "the request fails"),
    }
}

/// Describes a decision or a change. Keys are numbered from 1, in order of popularity.
fn event((at, Entry { key, step }): &Timed) -> Event {
    let key = key + 1;
    match step {
        Step::Missed { observation, action, .. } => {
            Event::decision(*at, call("on_miss", observation).returns(format_args!("{action:?}")))
                .then(&format!("the request is for key {key}"))
        }
        Step::Failed { observation, action, is_timeout } => {
            let cause = if *is_timeout { "timed out" } else { "returned an error" };
            Event::decision(*at, call("on_error", observation).returns(format_args!("{action:?}")))
                .then(&format!("a query for key {key} has {cause}"))
        }
        _ => Event::new(*at, format!("key {key} changes, so its entry is stale")),
    }
}

pub(crate) fn call(function: &'static str, observation: &Observation) -> Call {
    let call = Call::new(function)
        .input("queries", observation.queries)
        .input("has_copy", observation.has_copy);
    match observation.asked {
        Time::MAX => call.input("asked", "Time::MAX"),
        asked => call.time("asked", asked),
    }
}
