//! A description as a form: a group for each table, and a field for each word that can stand in it.

use super::draft::Draft;
use crate::description::{PERCENTILES, USERS};
use crate::read::part::{KINDS, OF_ALL};
use crate::read::{OF_FAULT, OF_LOAD, OF_SHARED, OF_WHOLE, TABLES, of_call};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Form {
    groups: Vec<Group>,
    /// Parts that are asked, and not described yet.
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
    /// Below the group: `slots`, `takes.p99`.
    path: Vec<String>,
    value: String,
    hint: &'static str,
    /// Is it in sight from the beginning?
    is_first: bool,
    /// None: anything can be typed.
    choices: Vec<String>,
}

/// The words that are in sight from the beginning, in their order, with their table; and what each says.
const FIRST: [(&str, &str, &str); 29] = [
    ("", "promise", "as in 99 % within 800 ms"),
    ("", "name", "what you call it"),
    (
        "",
        "up",
        "the share of time in which it is promised to work, as in 99.9 %",
    ),
    ("load", "requests", "at the peak, as in 120 per second"),
    ("load", "peak_to_mean", "how many times the average that is"),
    ("part", "kind", "a service, unless you choose another"),
    ("part", "machines", "how many there are"),
    ("part", "shards", "pieces that its data is cut into"),
    ("part", "copies", "machines that hold each piece"),
    (
        "part",
        "slots",
        "requests that a machine serves at once: threads, or a database’s cores",
    ),
    ("part", "takes.p50", "its own work alone, as in 8 ms"),
    ("part", "takes.p99", "the same, of the slow ones"),
    ("part", "hits", "reads that it answers itself, as in 90 %"),
    (
        "part",
        "price",
        "as in 95 $ a month for a machine, or 0.002 $ a request for a third party",
    ),
    ("part", "in_front_of", "whom it asks on a miss"),
    ("part", "feeds", "who does the work later"),
    ("part", "promise", "how soon that is done, as in 99 % within 60 s"),
    (
        "part",
        "asks",
        "a, then b (in a row); a and b (at once); a or b (one answer is enough)",
    ),
    ("call", "time_out", "how long a try is waited for, as in 2 s"),
    ("call", "tries", "in all"),
    (
        "call",
        "share",
        "of the caller’s requests that make this call, as in 10 %",
    ),
    ("call", "times", "so many requests, one after the other"),
    ("call", "at_once", "so many at the same time, or: every shard"),
    ("shared", "parts", "with commas; without any, all of your own"),
    (
        "shared",
        "count",
        "how many there are, as in 3 zones; machines are spread over them",
    ),
    ("shared", "up", "the share of time in which each works"),
    ("fault", "part", "whom it strikes"),
    ("fault", "is", "what is wrong"),
    ("fault", "lasts", "as in 20 s"),
];

/// The others.
const FURTHER: [(&str, &str, &str); 21] = [
    ("load", "size", "what a request moves, as in 40 kB"),
    ("load", "price", "of that, as in 0.09 $ per GB"),
    (
        "part",
        "up",
        "the share of time in which a machine works, or the third party",
    ),
    (
        "part",
        "waiting",
        "requests that may wait at a machine, or items in a queue",
    ),
    (
        "part",
        "skips_late",
        "does it drop a request whose caller has given up?",
    ),
    ("part", "balance", "how a machine or copy is chosen"),
    ("part", "errors", "on an ordinary day, as in 0.1 %"),
    (
        "part",
        "noticed_after",
        "how long a machine that is gone is still asked",
    ),
    (
        "part",
        "hot",
        "how many answers are read again and again, in all its machines",
    ),
    ("part", "fetches", "misses that may be under way"),
    ("part", "takes.mean", "in place of all percentiles"),
    ("part", "takes", "another percentile of its own work"),
    ("call", "pause", "the longest one before the first retry"),
    (
        "call",
        "hedge_after",
        "after so long, a second request goes to another copy",
    ),
    (
        "call",
        "budget",
        "retries and second requests, as a share of the requests",
    ),
    ("call", "needs", "of those at once: all, any, a number or a share"),
    ("call", "optional", "does the caller go on when it fails?"),
    ("call", "copies", "of a shard that must answer"),
    ("fault", "machines", "how many, shard by shard; without a number, all"),
    ("fault", "by", "so many times as slow"),
    ("fault", "takes", "how long an error takes"),
];

pub(super) fn of(draft: &Draft) -> Form {
    let parts = draft.names(&["part"]);
    let mut groups = vec![
        group(draft, &[], "The whole", &OF_WHOLE),
        group(draft, &["load"], "Its load", &OF_LOAD),
    ];
    let call = |from: &str, to: &str| {
        let words = of_call(draft.get(&["part", from, "asks"]).is_some(), draft.kind(to) == "store");
        let asks = if from == USERS { "ask" } else { "asks" };
        group(draft, &["call", from, to], &format!("How {from} {asks} {to}"), &words)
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
    // A call that nobody makes any more is shown too, so that it can be taken out.
    for from in draft.names(&["call"]) {
        for to in draft.names(&["call", from]) {
            if !groups.iter().any(|group| group.path == ["call", from, to]) {
                groups.push(call(from, to));
            }
        }
    }
    for (table, words) in [("shared", &OF_SHARED[..]), ("fault", &OF_FAULT)] {
        groups.extend(
            draft
                .names(&[table])
                .iter()
                .map(|name| group(draft, &[table, name], name, words)),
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
    for (is_first, words) in [(true, &FIRST[..]), (false, &FURTHER)] {
        for (_, word, hint) in words.iter().filter(|(of, ..)| *of == table) {
            match word.split('.').collect::<Vec<_>>() {
                below if !known.contains(&below[0]) => {}
                below if table == "part" && below == ["takes"] => {
                    PERCENTILES.iter().for_each(|(p, _)| add(vec!["takes", p], hint, false))
                }
                below => add(below, hint, is_first),
            }
        }
    }
    for word in draft
        .names(path)
        .into_iter()
        .filter(|word| !(path.is_empty() && TABLES.contains(word)))
    {
        if draft
            .get(&[path, &[word]].concat())
            .is_some_and(|item| !item.is_table_like())
        {
            add(
                vec![word],
                "this does not belong here; empty the field to take it out",
                true,
            );
        }
    }
    Group { path: path.iter().copied().map(String::from).collect(), title: title.into(), fields }
}

fn choices(draft: &Draft, table: &str, word: &str) -> Vec<String> {
    let all = match (table, word) {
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
