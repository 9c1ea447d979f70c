//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::model::policy::OnError;
use crate::model::system::ratio;
use crate::verdicts::diagnosis::per_run;
use crate::verdicts::trial::{
    DUPLICATE_QUERIES, Evidence, QUERIES, STALE_AFTER_OUTAGE, STALE_RESPONSES, SUCCESS_RATE, counts,
    counts_after_outage, database_load, duplicate_queries, is_about_availability, queries_per_100, success_rate,
};
use design_kit::format::{fraction, percentage};
use design_kit::trial::{Misconception, Objective};
use sim::Time;

fn timeout_share(e: &Evidence) -> f64 {
    ratio(counts(e).timeouts, counts(e).queries)
}

/// Whether the database was so overloaded that most queries timed out.
fn overloaded(e: &Evidence) -> bool {
    database_load(e) > 1.1 && timeout_share(e) > 0.5
}

fn describe_overload(e: &Evidence) -> String {
    format!(
        "the database load averaged {:.1}× its capacity, and {} of queries timed out",
        database_load(e),
        fraction(timeout_share(e))
    )
}

/// Whether cold nodes overloaded the database despite request coalescing.
fn cold_without_a_limit(e: &Evidence, unmet: &Objective) -> bool {
    is_about_availability(unmet)
        && e.scenario.system.cold_nodes > 0
        && duplicate_queries(e).0 < 5.0
        && e.probes.no_limit
        && overloaded(e)
}

/// Whether the policy sent too many queries for the hot keys because it does not coalesce them.
fn stampeded(e: &Evidence, unmet: &Objective) -> bool {
    let duplicates_are_the_excess = *unmet == QUERIES && duplicate_queries(e).0 > 20.0;
    e.probes.duplicates_queries
        && e.scenario.system.change_rate > 0.0
        && (*unmet == DUPLICATE_QUERIES || duplicates_are_the_excess)
}

fn has_outage(e: &Evidence) -> bool {
    e.scenario.system.outage > Time::ZERO
}

/// Whether `count` is large enough to account for most of the requests that failed in an outage.
fn explains_outage_failures(e: &Evidence, unmet: &Objective, count: u64) -> bool {
    has_outage(e) && *unmet == SUCCESS_RATE && 2 * count > counts(e).requests - counts(e).succeeded
}

/// Whether most of the queries in a run with an outage were immediate retries.
fn retry_storm(e: &Evidence, unmet: &Objective) -> bool {
    has_outage(e) && *unmet != STALE_AFTER_OUTAGE && ratio(counts(e).retries, counts(e).queries) > 0.5
}

fn describe_retries(e: &Evidence) -> String {
    format!(
        "your policy sent {:.0} queries per 100 requests, and {} of them were immediate retries",
        queries_per_100(e),
        fraction(ratio(counts(e).retries, counts(e).queries))
    )
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "every_miss_can_query",
        signature: |e, unmet| {
            e.probes.always_queries() && (is_about_availability(unmet) && overloaded(e) || stampeded(e, unmet))
        },
        assumes: "misses are rare enough for each one to send its own query",
        instead: |e| {
            format!(
                "{} of queries were for a key that was already being fetched, and the database load averaged {:.1}× \
                 its capacity",
                percentage(duplicate_queries(e)),
                database_load(e)
            )
        },
        ask: "how many requests miss while one entry is being refilled, and how many queries do they need?",
    },
    Misconception {
        key: "misses_come_one_by_one",
        signature: stampeded,
        assumes: "only one request at a time misses on a given key",
        instead: |e| {
            format!(
                "{} of queries were for a key that was already being fetched, with up to {} in flight for one key",
                percentage(duplicate_queries(e)),
                e.totals.peak_in_flight_per_key
            )
        },
        ask: "how many requests for the hottest key arrive while one query for it is in flight?",
    },
    Misconception {
        key: "who_has_nothing_may_ask",
        signature: |e, unmet| {
            cold_without_a_limit(e, unmet) && !e.probes.no_limit_when_stale && !e.probes.never_refreshes
        },
        assumes: "the limit only needs to apply to requests that can fall back on a stale entry",
        instead: |e| {
            format!(
                "{}; if asked about a key with no entry, your policy would query however many were in flight",
                describe_overload(e)
            )
        },
        ask: "how many stale entries does a cold node have?",
    },
    Misconception {
        key: "merging_saves_a_cold_cache",
        signature: cold_without_a_limit,
        assumes: "the database can take any number of queries for different keys",
        instead: |e| {
            format!(
                "your policy coalesced requests for each key, but {}",
                describe_overload(e)
            )
        },
        ask: "how many of a cold node's 1,000 missing keys are requested in the first second?",
    },
    Misconception {
        key: "old_is_good_enough",
        signature: |e, unmet| *unmet == STALE_RESPONSES && e.probes.never_refreshes && counts(e).queries == 0,
        assumes: "an entry doesn't need refreshing as long as it can be served stale",
        instead: |_| "your policy sent no queries, and serving a stale entry does not trigger a refresh".into(),
        ask: "if every request is served the stale entry, which request refreshes it?",
    },
    Misconception {
        key: "an_outage_never_ends",
        signature: |e, unmet| {
            *unmet == STALE_AFTER_OUTAGE && counts(e).queries > 0 && counts_after_outage(e).queries == 0
        },
        assumes: "a database that has failed stays down",
        instead: |_| "in the last 20 s of the run the database was healthy, but your policy sent it no queries".into(),
        ask: "how does your policy find out that the database has recovered?",
    },
    Misconception {
        key: "what_fails_is_gone",
        signature: |e, unmet| {
            has_outage(e)
                && e.scenario.system.cold_nodes == 0
                && *unmet == SUCCESS_RATE
                && counts(e).deleted > 0
                && e.probes.after_error == Some(OnError::Delete)
        },
        assumes: "a failed query means that the cached entry is invalid",
        instead: |e| {
            format!(
                "your policy deleted {} entries per run after errors, leaving nothing to serve for those keys; {} of \
                 requests succeeded",
                per_run(counts(e).deleted, &e.totals),
                percentage(success_rate(e))
            )
        },
        ask: "what does a database error tell you about the entry in the cache?",
    },
    Misconception {
        key: "nothing_to_lose_by_retrying",
        signature: |e, unmet| {
            e.scenario.system.cold_nodes > 0 && retry_storm(e, unmet) && e.probes.after_error != Some(OnError::Retry)
        },
        assumes: "a retry does no harm when there is no stale entry to serve",
        instead: describe_retries,
        ask: "after a cold restart, how many keys have no entry, and how often does each one retry?",
    },
    Misconception {
        key: "errors_pass_at_once",
        signature: retry_storm,
        assumes: "a failed query will succeed a moment later",
        instead: describe_retries,
        ask: "what has changed at the database in the millisecond since it returned an error?",
    },
    Misconception {
        key: "an_error_is_honest",
        // A policy that always queries has made no decision about stale entries yet.
        signature: |e, unmet| {
            let gives_up = e.probes.after_error == Some(OnError::GiveUp) && counts(e).queries > 0;
            let count = counts(e).failed_with_entry + counts(e).waited_without_query;
            // A cold cache has no stale entries to serve.
            let is_warm = e.scenario.system.cold_nodes == 0;
            gives_up && is_warm && !e.probes.always_queries() && explains_outage_failures(e, unmet, count)
        },
        assumes: "an error is better than a stale response",
        instead: |e| {
            format!(
                "your policy failed {} requests per run although the cache had a stale entry for their key; {} of \
                 requests succeeded",
                per_run(counts(e).failed_with_entry, &e.totals),
                percentage(success_rate(e))
            )
        },
        ask: "on which of your pages is yesterday's value worse than an error?",
    },
    Misconception {
        key: "somebody_is_at_it",
        signature: |e, unmet| {
            e.probes.waits_for_dead_query
                && counts(e).queries > 0
                && explains_outage_failures(e, unmet, counts(e).waited_without_query)
        },
        assumes: "every query that is sent eventually returns a result",
        instead: |e| {
            format!(
                "{} requests per run waited when no query for their key was in flight; if asked about a key whose \
                 query failed 5 s ago, your policy would still wait for it",
                per_run(counts(e).waited_without_query, &e.totals)
            )
        },
        ask: "when does a query time out, and which request sends the next one?",
    },
    Misconception {
        key: "a_miss_is_an_error",
        signature: |e, unmet| *unmet == SUCCESS_RATE && e.scenario.key == "ordinary" && counts(e).queries == 0,
        assumes: "the cache refills itself without any queries",
        instead: |_| "your policy sent no queries, so no cache entry was refilled".into(),
        ask: "how does a value get into the cache?",
    },
];
