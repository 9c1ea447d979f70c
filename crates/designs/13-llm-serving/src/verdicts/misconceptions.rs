//! The misconceptions that a failed operate step can demonstrate. Each has a stored wrong answer of the same name.

use crate::verdicts::trial::cause::Cause;
use crate::verdicts::trial::{Evidence, behaviour, signatures};
use design_kit::format::fraction;
use design_kit::trial::Misconception;

fn describe_spills(e: &Evidence) -> String {
    format!(
        "your policy {}, and the hit rate was {}",
        behaviour(e).action(Cause::Spills),
        fraction(e.totals.outcomes.hit_rate())
    )
}

fn describe_losses(e: &Evidence) -> String {
    format!(
        "{} of requests were rejected and {} were late, with a p90 time to first token of {:.1} s",
        fraction(e.totals.outcomes.rejected_share()),
        fraction(e.totals.outcomes.late_share()),
        e.totals.p90_ttft()
    )
}

fn describe_queueing(e: &Evidence) -> String {
    format!(
        "your policy {}; {}",
        behaviour(e).action(Cause::Queueing),
        describe_losses(e)
    )
}

fn describe_pinning(e: &Evidence) -> String {
    format!(
        "your policy never moved a request away from its cached prefix; {}",
        describe_losses(e)
    )
}

pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "cache_breaks_ties",
        signature: signatures::cache_breaks_ties,
        assumes: "the cache only matters when replicas are equally loaded",
        instead: describe_spills,
        ask: "which costs more: joining a slightly larger batch, or processing a prefix again?",
    },
    Misconception {
        key: "balance_is_enough",
        signature: signatures::balance_is_enough,
        assumes: "a request costs the same on every replica",
        instead: describe_spills,
        ask: "what does a replica have to do for a request whose prefix it doesn't have?",
    },
    Misconception {
        key: "hashing_spreads_load",
        signature: signatures::hashing_spreads_load,
        assumes: "spreading the tenants evenly also spreads the load evenly",
        instead: describe_pinning,
        ask: "what share of the fleet's traffic can one replica serve?",
    },
    Misconception {
        key: "always_follow_the_cache",
        signature: signatures::always_follow_the_cache,
        assumes: "a replica with the prefix is always the best choice",
        instead: describe_pinning,
        ask: "when is a second copy of a prefix worth one miss?",
    },
    Misconception {
        key: "fixed_concurrency_limit",
        signature: signatures::fixed_concurrency_limit,
        assumes: "a replica is full at a fixed number of requests",
        instead: |e| {
            let rejected = fraction(e.totals.outcomes.rejected_share());
            format!(
                "your policy rejected {rejected} of requests, although the fleet has the capacity for this workload"
            )
        },
        ask: "what limits the size of a batch, and how can the router tell that the limit has been reached?",
    },
    Misconception {
        key: "queue_everything",
        signature: signatures::queue_everything,
        assumes: "queues can absorb the excess until the replicas return",
        instead: describe_queueing,
        ask: "if requests arrive faster than they complete for five minutes, how many of them start on time?",
    },
    Misconception {
        key: "spill_under_overload",
        signature: signatures::spill_under_overload,
        assumes: "moving a request to another replica helps even when the whole fleet is overloaded",
        instead: describe_spills,
        ask: "when every replica is short of memory, what does another copy of a prefix displace?",
    },
    Misconception {
        key: "no_queue_means_headroom",
        signature: signatures::no_queue_means_headroom,
        assumes: "a replica with no queue can take another replica's request without harm",
        instead: describe_spills,
        ask: "when the whole fleet is overloaded, what does a spill cost the other tenants of the replica that takes it?",
    },
    Misconception {
        key: "hits_need_no_limit",
        signature: signatures::hits_need_no_limit,
        assumes: "a cache hit is cheap enough to admit behind a queue of any length",
        instead: |e| {
            format!(
                "{}; given made-up replicas with 1,000 requests queued, it rejected a miss but admitted a hit",
                describe_queueing(e)
            )
        },
        ask: "which work does a hit skip, and what does it still have to wait for?",
    },
    Misconception {
        key: "any_queue_limit_will_do",
        signature: signatures::any_queue_limit_will_do,
        assumes: "a queue that is short compared with the batch adds little delay",
        instead: describe_queueing,
        ask: "how many requests does a full replica finish in 2 s?",
    },
    Misconception {
        key: "spilling_is_cheap",
        signature: signatures::spilling_is_cheap,
        assumes: "spilling a request to a less busy replica costs only one miss",
        instead: |e| {
            format!(
                "{}; each of those spills copied a prefix into another cache",
                describe_spills(e)
            )
        },
        ask: "what does each extra copy of a prefix displace, and how much imbalance is it worth accepting to avoid that?",
    },
];
