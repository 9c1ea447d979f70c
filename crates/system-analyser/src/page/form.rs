//! Builds the form for a description: a group per table, and a field per valid key.

use super::draft::Draft;
use crate::description::{PERCENTILES, USERS};
use crate::read::part::{KINDS, OF_ALL};
use crate::read::{OF_FAULT, OF_LOAD, OF_SHARED, OF_WHOLE, TABLES, of_call};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Form {
    groups: Vec<Group>,
    /// Components that are called but not yet described.
    missing: Vec<String>,
}

#[derive(Serialize)]
struct Group {
    path: Vec<String>,
    title: String,
    fields: Vec<Field>,
}

#[derive(Serialize)]
struct Field {
    /// Relative to the group: `slots`, `takes.p99`.
    path: Vec<String>,
    value: String,
    hint: &'static str,
    /// Whether the field is visible initially.
    is_first: bool,
    /// Empty for free text.
    choices: Vec<String>,
}

/// The table, key and hint of each initially visible field, in display order.
const FIRST: [(&str, &str, &str); 29] = [
    ("", "promise", "latency SLO, e.g. 99% within 800 ms"),
    ("", "name", "the name of your system"),
    ("", "up", "availability target, e.g. 99.9%"),
    ("load", "requests", "peak request rate, e.g. 120 per second"),
    ("load", "peak_to_mean", "peak load divided by average load"),
    ("part", "kind", "component type; the default is service"),
    ("part", "machines", "number of machines"),
    ("part", "shards", "number of shards the data is split into"),
    ("part", "copies", "replicas per shard"),
    (
        "part",
        "slots",
        "workers (concurrent requests) per machine: threads, or a database’s cores",
    ),
    (
        "part",
        "takes.p50",
        "median service time at low load, excluding queueing and downstream calls, e.g. 8 ms",
    ),
    ("part", "takes.p99", "99th percentile of the service time"),
    ("part", "hits", "hit rate, e.g. 90%"),
    (
        "part",
        "price",
        "e.g. $95 a month for a machine, or $0.002 per request for a third party",
    ),
    ("part", "in_front_of", "the component it calls on a miss"),
    ("part", "feeds", "the component that consumes the queue"),
    ("part", "promise", "SLO for processing an item, e.g. 99% within 60 s"),
    (
        "part",
        "asks",
        "components it calls: a, then b (in sequence); a and b (in parallel); a or b (first response wins)",
    ),
    ("call", "time_out", "timeout per attempt, e.g. 2 s"),
    ("call", "tries", "maximum attempts, including the first"),
    (
        "call",
        "share",
        "percentage of the caller’s requests that make this call, e.g. 10%",
    ),
    ("call", "times", "number of sequential calls"),
    (
        "call",
        "at_once",
        "fan-out: a number of parallel calls, or “every shard”",
    ),
    (
        "shared",
        "parts",
        "components that depend on it, separated by commas; the default is all except third parties",
    ),
    (
        "shared",
        "count",
        "number of instances, e.g. 3 for three zones; machines are spread across them",
    ),
    ("shared", "up", "availability of each instance"),
    ("fault", "part", "the affected component"),
    ("fault", "is", "the kind of fault"),
    ("fault", "lasts", "duration, e.g. 20 s"),
];

/// The initially collapsed fields.
const FURTHER: [(&str, &str, &str); 21] = [
    ("load", "size", "data transferred per request, e.g. 40 kB"),
    ("load", "price", "data transfer price, e.g. $0.09 per GB"),
    ("part", "up", "availability of one machine, or of the third party"),
    (
        "part",
        "waiting",
        "queue limit: waiting requests per machine, or items in a queue component",
    ),
    (
        "part",
        "skips_late",
        "whether it drops queued requests whose caller has timed out",
    ),
    (
        "part",
        "balance",
        "load-balancing policy: random, round robin (in turn) or least connections (least busy)",
    ),
    ("part", "errors", "steady-state error rate, e.g. 0.1%"),
    (
        "part",
        "noticed_after",
        "failure detection time: how long a dead machine still receives requests",
    ),
    (
        "part",
        "hot",
        "working set: frequently read entries, across all its machines",
    ),
    ("part", "fetches", "limit on in-flight misses"),
    ("part", "takes.mean", "mean service time, instead of percentiles"),
    ("part", "takes", "another percentile of the service time"),
    ("call", "pause", "maximum backoff before the first retry"),
    (
        "call",
        "hedge_after",
        "delay before a hedged request is sent to another replica",
    ),
    (
        "call",
        "budget",
        "retry budget: retries and hedged requests, as a percentage of requests",
    ),
    (
        "call",
        "needs",
        "how many parallel calls must succeed: all, any, a number or a percentage",
    ),
    ("call", "optional", "whether the caller continues if this call fails"),
    (
        "call",
        "copies",
        "how many of a shard’s replicas must respond (most: a majority)",
    ),
    (
        "fault",
        "machines",
        "number of machines affected, one shard at a time; the default is all",
    ),
    ("fault", "by", "slowdown factor"),
    ("fault", "takes", "time to return an error"),
];

pub(super) fn of(draft: &Draft) -> Form {
    let parts = draft.names(&["part"]);
    let mut groups = vec![
        group(draft, &[], "System", &OF_WHOLE),
        group(draft, &["load"], "Load", &OF_LOAD),
    ];
    let call = |from: &str, to: &str| {
        let keys = of_call(draft.get(&["part", from, "asks"]).is_some(), draft.kind(to) == "store");
        group(draft, &["call", from, to], &format!("Calls from {from} to {to}"), &keys)
    };
    groups.extend(parts.first().map(|first| call(USERS, first)));
    let mut missing = Vec::new();
    for part in &parts {
        let own = KINDS
            .iter()
            .find(|(kind, _)| *kind == draft.kind(part))
            .map_or(&[][..], |(_, own)| own);
        groups.push(group(draft, &["part", part], part, &[own, &OF_ALL].concat()));
        for to in draft.asked(part) {
            if parts.contains(&to.as_str()) {
                groups.push(call(part, &to));
            } else if !missing.contains(&to) {
                missing.push(to);
            }
        }
    }
    // Show orphaned calls so that they can be removed.
    for from in draft.names(&["call"]) {
        for to in draft.names(&["call", from]) {
            if !groups.iter().any(|group| group.path == ["call", from, to]) {
                groups.push(call(from, to));
            }
        }
    }
    for (table, keys) in [("shared", &OF_SHARED[..]), ("fault", &OF_FAULT)] {
        groups.extend(
            draft
                .names(&[table])
                .iter()
                .map(|name| group(draft, &[table, name], name, keys)),
        );
    }
    Form { groups, missing }
}

fn group(draft: &Draft, path: &[&str], title: &str, known: &[&str]) -> Group {
    let table = path.first().copied().unwrap_or_default();
    let mut fields = Vec::new();
    let mut add = |below: Vec<&str>, hint, is_first| {
        if !fields.iter().any(|field: &Field| field.path == below) {
            let (value, choices) = (draft.field(&[path, &below].concat()), choices(draft, table, below[0]));
            fields.push(Field { path: below.into_iter().map(String::from).collect(), value, hint, is_first, choices });
        }
    };
    // A single service time has no percentiles to edit, so it gets one field.
    let has_single_time = table == "part"
        && draft
            .get(&[path, &["takes"]].concat())
            .is_some_and(|item| item.is_str());
    for (is_first, keys) in [(true, &FIRST[..]), (false, &FURTHER)] {
        for (_, key, hint) in keys.iter().filter(|(of, ..)| *of == table) {
            match key.split('.').collect::<Vec<_>>() {
                below if !known.contains(&below[0]) => {}
                below if has_single_time && below[0] == "takes" => {
                    add(vec!["takes"], "mean service time; clear it to enter percentiles", true)
                }
                below if table == "part" && below == ["takes"] => {
                    PERCENTILES.iter().for_each(|(p, _)| add(vec!["takes", p], hint, false))
                }
                below => add(below, hint, is_first),
            }
        }
    }
    for key in draft
        .names(path)
        .into_iter()
        .filter(|key| !(path.is_empty() && TABLES.contains(key)))
    {
        if draft
            .get(&[path, &[key]].concat())
            .is_some_and(|item| !item.is_table_like())
        {
            add(
                vec![key],
                "this key is not valid here; clear the field to remove it",
                true,
            );
        }
    }
    Group { path: path.iter().copied().map(String::from).collect(), title: title.into(), fields }
}

fn choices(draft: &Draft, table: &str, key: &str) -> Vec<String> {
    let all = match (table, key) {
        ("part", "kind") => KINDS.map(|(kind, _)| kind).to_vec(),
        ("part", "balance") => vec!["at random", "in turn", "least busy"],
        ("part", "skips_late") | ("call", "optional") => vec!["false", "true"],
        ("call", "copies") => vec!["any", "most", "all"],
        ("fault", "is") => vec!["slow", "failing", "silent", "frozen", "empty"],
        ("fault", "part") => draft.names(&["part"]),
        _ => Vec::new(),
    };
    all.into_iter().map(String::from).collect()
}
