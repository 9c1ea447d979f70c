//! The misconceptions that a failed choose or operate step can demonstrate.
//!
//! A verdict names a misconception only if its signature matches the measurements. In a choose step, changing a setting
//! that it blames must also help.

use crate::model::system::Cell;
use crate::verdicts::trial::{
    COMPLETE_RESPONSES, EARLY_HEDGE, EXTRA_REQUESTS, Evidence, P99_LATENCY, PAGE_TIMEOUT, budget_used_up, cell,
    format_budget, format_time, hedge_budget, measured,
};
use design_kit::format::fraction;
use design_kit::trial::Misconception;
use judge::Percent;
use sim::parts::ratio;
use sim::{Time, ms};

/// The fraction of hedged requests that were sent before any leaf could have responded.
fn hedged_immediately(e: &Evidence) -> f64 {
    ratio(measured(e).immediate_hedges, measured(e).hedges)
}

/// The fraction of hedged requests that were sent while at least half of the query's leaves were outstanding.
fn hedged_with_most_outstanding(e: &Evidence) -> f64 {
    ratio(measured(e).mass_hedges, measured(e).hedges)
}

/// Whether early hedging used up the answer's budget in steady state.
fn spent_early(e: &Evidence) -> bool {
    let is_steady_state = ["ordinary", "web search"].contains(&e.scenario.key);
    // A budget below 2% is too small for any delay near a leaf's p95.
    is_steady_state && budget_used_up(e) && measured(e).extra() >= 0.02 && median_hedge_delay(e) < EARLY_HEDGE
}

/// Describes how the budget was spent.
fn describe_spending(e: &Evidence) -> String {
    let limit = format_budget(hedge_budget(e).unwrap_or_default());
    let waited = match median_hedge_delay(e) {
        Time::ZERO => "immediately".into(),
        waited => format!("within {}", format_time(waited)),
    };
    format!(
        "the root hedged {} of requests against your budget of {limit}%, and at least half of the hedged requests \
         were sent {waited}",
        fraction(measured(e).extra())
    )
}

/// The time from the median hedge delay to the deadline.
fn time_left(e: &Evidence) -> Time {
    cell(e).deadline - median_hedge_delay(e)
}

/// Whether the root's deadline is well short of the time that users will wait.
fn deadline_is_short(e: &Evidence) -> bool {
    let usual = match e.scenario.key {
        "suggestions" => PAGE_TIMEOUT,
        _ => Cell::default().deadline,
    };
    cell(e).deadline * 10 / 9 < usual
}

/// Whether the service has the same settings as web search.
fn is_reused(e: &Evidence) -> bool {
    e.scenario.system.chosen.is_some_and(|chosen| chosen.reused)
}

/// The median hedge delay.
fn median_hedge_delay(e: &Evidence) -> Time {
    measured(e).hedge_delays.quantile(0.5)
}

/// Misconceptions about the policy, in step `operate`.
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "never_hedge",
        signature: |e, unmet| {
            e.scenario.key == "ordinary"
                && *unmet != EXTRA_REQUESTS
                && e.probes.waits_at_once
                && !e.probes.hedges
                && e.phases.iter().all(|p| p.hedges == 0)
        },
        assumes: "a query is no more likely to be slow than a single leaf is",
        instead: |e| {
            format!(
                "no requests were hedged. Median query latency was {}, and p99 was {}",
                e.format_latency(0.5),
                e.format_latency(0.99)
            )
        },
        ask: "how many of the 100 leaves have to be fast for a query to be fast?",
    },
    Misconception {
        key: "hedge_at_once",
        signature: |e, unmet| *unmet == EXTRA_REQUESTS && measured(e).extra() >= 0.5 && hedged_immediately(e) >= 0.5,
        assumes: "hedged requests are free",
        instead: |e| {
            format!(
                "{} of the hedged requests were sent before any leaf could have responded, so they duplicated work \
                 that was already in progress",
                Percent::of(hedged_immediately(e))
            )
        },
        ask: "whose capacity does a hedged request use, and what would you learn by waiting a little before sending \
              it?",
    },
    Misconception {
        key: "hedge_at_the_median",
        signature: |e, unmet| {
            e.scenario.key == "ordinary"
                && *unmet == EXTRA_REQUESTS
                && (ms(8)..=ms(14)).contains(&median_hedge_delay(e))
                && hedged_immediately(e) < 0.5
        },
        assumes: "a request that is slower than the median is stuck",
        instead: |e| {
            format!(
                "the median hedge delay was {}. By then, most of the original requests were about to complete",
                format_time(median_hedge_delay(e))
            )
        },
        ask: "how many of the requests you hedged would have completed within the next few milliseconds?",
    },
    Misconception {
        key: "limit_pays_for_haste",
        signature: |e, unmet| *unmet == P99_LATENCY && spent_early(e),
        assumes: "hedging earlier is always better, as long as there is a budget",
        instead: describe_spending,
        ask: "which few requests are worth hedging, and how long does it take to identify them?",
    },
    Misconception {
        key: "one_late_leaf",
        signature: |e, unmet| *unmet == P99_LATENCY && e.probes.hedges_with_outstanding[..2] == [true, false],
        assumes: "a slow query is waiting for only one slow leaf",
        instead: |_| {
            "if asked about a request that had waited 500 ms, your policy would hedge it if it were the query's only \
             outstanding request, but not if three were outstanding"
                .into()
        },
        ask: "if each of 100 leaves is slow 1% of the time, how many can be slow in the same query?",
    },
    Misconception {
        key: "only_rare_stalls",
        signature: |e, unmet| {
            *unmet == P99_LATENCY
                && median_hedge_delay(e) >= ms(100)
                // A small budget also makes hedged requests late.
                && e.probes.delay.is_some_and(|delay| delay >= ms(100))
        },
        assumes: "only a leaf's rarest stalls affect query latency",
        instead: |e| {
            format!(
                "the median hedge delay was {}, so the queries that needed a hedged request were already slow when \
                 it was sent",
                format_time(median_hedge_delay(e))
            )
        },
        ask: "with 100 leaves, how often does a query hit a delay that affects 1% of leaf requests?",
    },
    Misconception {
        key: "lifetime_budget",
        signature: |e, unmet| {
            let (before, t) = (e.before(), measured(e));
            let overall = ratio(before.hedges + t.hedges, before.requests + t.requests);
            e.scenario.key == "storm"
                && *unmet == EXTRA_REQUESTS
                && before.hedges > 0
                && e.probes.saves_budget
                && t.extra() >= 1.5 * before.extra()
                && overall <= 0.105
        },
        assumes: "a budget averaged over the whole day also limits the worst minute",
        instead: |e| {
            format!(
                "extra requests rose from {} before the storm to {} during it. The budget saved up beforehand was \
                 spent when the leaves were busiest",
                fraction(e.before().extra()),
                fraction(measured(e).extra())
            )
        },
        ask: "over what time window must a budget apply to protect a machine that is overloaded right now?",
    },
    Misconception {
        key: "crowd_is_a_limit",
        signature: |e, unmet| {
            ["storm", "slower", "ramp"].contains(&e.scenario.key)
                && *unmet == EXTRA_REQUESTS
                && hedged_with_most_outstanding(e) < 0.5
                && e.probes.budget_percent.is_none()
                && !e.probes.keeps_own_count
                && !e.probes.hedges_with_outstanding[2]
        },
        assumes: "most of a query's leaves are still outstanding whenever every leaf is slow",
        instead: |e| {
            format!(
                "your policy sent {} extra requests, and {} of them were sent while fewer than half of the query's \
                 leaves were outstanding",
                fraction(measured(e).extra()),
                fraction(1.0 - hedged_with_most_outstanding(e))
            )
        },
        ask: "if every leaf is a little slower, but most have already responded, how many requests does your policy \
              hedge?",
    },
    Misconception {
        key: "no_budget",
        signature: |e, unmet| {
            e.scenario.key == "storm"
                && *unmet == EXTRA_REQUESTS
                && e.probes.budget_percent.is_none()
                && !e.probes.keeps_own_count
                && measured(e).extra() >= 0.5
                && e.before().extra() <= 0.10
                && hedged_with_most_outstanding(e) >= 0.5
        },
        assumes: "leaves are always slow independently of each other",
        instead: |e| {
            format!(
                "{} of the hedged requests were sent while at least half of the query's leaves were still outstanding",
                fraction(hedged_with_most_outstanding(e))
            )
        },
        ask: "how many requests does this policy hedge when every leaf is slow, not just this one?",
    },
    Misconception {
        key: "latched_brake",
        signature: |e, unmet| {
            e.scenario.key == "after" && *unmet != EXTRA_REQUESTS && measured(e).hedges == 0 && e.phases[1].hedges > 0
        },
        assumes: "hedging is no longer needed after a storm",
        instead: |e| {
            format!(
                "no requests were hedged after the storm, and p99 latency stayed at {}",
                e.format_latency(0.99)
            )
        },
        ask: "what would your policy have to observe to start hedging again, and is it still checking?",
    },
];

/// Misconceptions about the settings of the three services, in step `choose`.
pub(crate) static CHOOSE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "early_is_complete",
        signature: |e, unmet| {
            *unmet == COMPLETE_RESPONSES
            && deadline_is_short(e)
            // In a storm, waiting longer may not help.
            && measured(e).complete_share() < if cell(e).storm.is_some() { 0.5 } else { 0.85 }
            && measured(e).latencies.quantile(measured(e).complete_share() + 0.01) >= cell(e).deadline * 99 / 100
        },
        assumes: "enough responses are complete by the deadline",
        instead: |e| {
            format!(
                "{} of responses had shards missing, with a deadline of {}",
                fraction(1.0 - measured(e).complete_share()),
                format_time(cell(e).deadline)
            )
        },
        ask: "how long does the slowest of a query's leaves take, and does your deadline allow for that?",
    },
    Misconception {
        key: "copies_fail_apart",
        signature: |e, unmet| {
            cell(e).correlated_share >= 0.5
                && *unmet == EXTRA_REQUESTS
                // Duplicating every request, or reusing one configuration everywhere, is a different mistake.
                && hedged_immediately(e) < 0.5
                && !is_reused(e)
        },
        assumes: "two replicas give two independent chances",
        instead: |e| {
            format!(
                "you sent {} extra requests to the same disks, and {} of requests take the same time on either \
                 replica",
                Percent::of(measured(e).extra()),
                Percent::of(cell(e).correlated_share)
            )
        },
        ask: "when one replica is slow, what does it have in common with the other?",
    },
    Misconception {
        key: "one_setting_for_all",
        signature: |e, _| is_reused(e),
        assumes: "the same hedging settings are best for every service",
        instead: |e| {
            format!(
                "with the settings you chose for web search, {} of the responses {} were complete, with {} extra \
                 requests",
                Percent::of(measured(e).complete_share()),
                e.scenario.description,
                Percent::of(measured(e).extra())
            )
        },
        ask: "how does this service differ from web search in its SLO and its spare capacity?",
    },
    Misconception {
        key: "late_is_soon_enough",
        signature: |e, unmet| {
            *unmet == COMPLETE_RESPONSES && measured(e).extra() > 0.01 && time_left(e) > ms(0) && time_left(e) <= ms(10)
        },
        assumes: "a hedged request helps no matter when it is sent",
        instead: |e| {
            format!(
                "the median hedge delay was {}, which left only {} before the root had to respond. A leaf's median \
                 latency is 10 ms",
                format_time(median_hedge_delay(e)),
                format_time(time_left(e))
            )
        },
        ask: "how early must a hedged request be sent for its response to arrive in time?",
    },
    Misconception {
        key: "limit_pays_for_haste",
        signature: |e, unmet| *unmet == P99_LATENCY && spent_early(e),
        assumes: "hedging earlier is always better, as long as there is a budget",
        instead: describe_spending,
        ask: "which few requests are worth hedging, and how long does it take to identify them?",
    },
];
