//! The misconceptions that a failed step can demonstrate. Each has a stored wrong answer of the same name.

use crate::policy::OnError;
use crate::trial::{
    Evidence, RECOVERY_TIME, STALE_RESPONSES, SUCCESS_RATE, counts, database_load, queries_per_100, success_rate,
};
use design_kit::format::percentage;
use design_kit::trial::{Misconception, Objective};

fn is_about_availability(unmet: &Objective) -> bool {
    *unmet == SUCCESS_RATE || *unmet == RECOVERY_TIME
}

/// Whether the database's mean load was well above its capacity.
fn overloaded(e: &Evidence) -> bool {
    database_load(e) > 1.1
}

/// Whether cold nodes overloaded the database despite request coalescing.
fn cold_without_a_limit(e: &Evidence, unmet: &Objective) -> bool {
    is_about_availability(unmet)
        && e.scenario.key == "emptied"
        && !e.probes.duplicates_queries
        && e.probes.no_limit
        && overloaded(e)
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "misses_come_one_by_one",
        signature: |e, _| e.probes.duplicates_queries && e.totals.most_alike >= 5,
        assumes: "only one request at a time misses on a given key",
        instead: |e| {
            format!(
                "up to {} queries for the same key were in flight at once, and {} of requests succeeded",
                e.totals.most_alike,
                percentage(success_rate(e))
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
                "your limit applies only when there is a stale entry, so the database load still reached {:.1}× its \
                 capacity",
                database_load(e)
            )
        },
        ask: "how many stale entries does a cold node have?",
    },
    Misconception {
        key: "merging_saves_a_cold_cache",
        signature: |e, unmet| cold_without_a_limit(e, unmet),
        assumes: "request coalescing is enough to protect the database",
        instead: |e| {
            format!(
                "your policy coalesced requests for each key, but the database load still reached {:.1}× its capacity",
                database_load(e)
            )
        },
        ask: "how many of a cold node's 1,000 missing keys are requested in the first second?",
    },
    Misconception {
        key: "somebody_is_at_it",
        signature: |e, _| e.probes.waits_for_dead_query && e.scenario.key == "away",
        assumes: "every query that is sent eventually returns a result",
        instead: |e| {
            format!(
                "your policy keeps waiting for a query that was sent 5 s ago and never returned a result; {} of \
                 requests succeeded",
                percentage(success_rate(e))
            )
        },
        ask: "when does a query time out, and which request sends the next one?",
    },
    Misconception {
        key: "old_is_good_enough",
        signature: |e, unmet| *unmet == STALE_RESPONSES && e.probes.never_refreshes,
        assumes: "an entry doesn't need refreshing as long as it can be served stale",
        instead: |_| {
            "your policy serves the stale entry even when no query is in flight, and serving it does not trigger a \
             refresh"
                .into()
        },
        ask: "if every request is served the stale entry, which request refreshes it?",
    },
    Misconception {
        key: "what_fails_is_gone",
        signature: |e, unmet| {
            is_about_availability(unmet) && e.scenario.key == "away" && e.probes.after_error == Some(OnError::Delete)
        },
        assumes: "a failed query means that the cached entry is invalid",
        instead: |e| {
            format!(
                "your policy deleted the entry after each error, leaving nothing to serve to the next request; {} of \
                 requests succeeded",
                percentage(success_rate(e))
            )
        },
        ask: "what does a database error tell you about the entry in the cache?",
    },
    Misconception {
        key: "errors_pass_at_once",
        signature: |e, _| e.scenario.key == "away" && e.probes.after_error == Some(OnError::Retry),
        assumes: "a failed query will succeed if you retry it immediately",
        instead: |e| {
            format!(
                "your policy sent {:.0} queries per 100 requests, nearly all of them while the database was down",
                queries_per_100(e)
            )
        },
        ask: "what has changed at the database in the millisecond since it returned an error?",
    },
    Misconception {
        key: "an_error_is_honest",
        signature: |e, unmet| {
            is_about_availability(unmet) && e.scenario.key == "away" && e.probes.after_error == Some(OnError::GiveUp)
        },
        assumes: "an error is better than a stale response",
        instead: |e| {
            format!(
                "nearly every request that failed could have been served a stale entry; {} of requests succeeded",
                percentage(success_rate(e))
            )
        },
        ask: "on which of your pages is yesterday's value worse than an error?",
    },
    Misconception {
        key: "a_miss_is_an_error",
        signature: |e, unmet| *unmet == SUCCESS_RATE && e.scenario.key == "ordinary" && counts(e).queries == 0,
        assumes: "a policy that never queries the database can do no harm",
        instead: |_| "your policy sent no queries, so no cache entry was ever refilled".into(),
        ask: "how does a value get into the cache?",
    },
];
