//! The misconceptions that a failed operate step can demonstrate.
//!
//! A verdict names a misconception only if its signature matches the measurements. Otherwise it summarises
//! them.

use crate::model::system::System;
use crate::verdicts::trial::summary::{equal_share, faulty_servers, faulty_share, healthy_load, healthy_share};
use crate::verdicts::trial::{ERROR_RATE, Evidence, LEAST_USED_SHARE, SUCCESS_RATE, format_percent};
use design_kit::trial::{Misconception, Objective};
use sim::Time;

/// Whether the unmet objective is the error rate or the success rate.
fn is_about_errors(unmet: &Objective) -> bool {
    *unmet == ERROR_RATE || *unmet == SUCCESS_RATE
}

/// Whether every probed server gets about the same weight as a healthy one.
fn has_equal_weights(e: &Evidence) -> bool {
    let p = &e.probes;
    [p.failing, p.red, p.one_error, p.half_fail, p.slow, p.unheard, p.idle]
        .iter()
        .all(|w| (0.9..1.1).contains(w))
}

/// Describes the timeouts, as the end of a sentence.
fn timed_out(e: &Evidence) -> String {
    format!("{} of requests timed out", format_percent(e.timed_out()))
}

/// A relative weight below this gives a server almost no traffic.
const NEGLIGIBLE: f64 = 0.1;

/// Whether a server with no recent responses gets almost no traffic.
fn starves_unheard(e: &Evidence) -> bool {
    e.probes.unheard < 0.05
}

/// Whether the scenario has a fault that fails requests and never ends.
fn fails_throughout(e: &Evidence) -> bool {
    let System { faults, measured_period, .. } = &e.scenario.system;
    faults
        .iter()
        .any(|f| f.fails > 0.0 && f.lasting == Time::MAX && f.from <= measured_period.1)
}

/// Whether the faulty servers got less than half of an equal share.
fn ejected_faulty(e: &Evidence) -> bool {
    faulty_servers(e) > 0 && relative_faulty_share(e) < 0.5
}

/// Whether the healthy servers got more traffic than they can handle.
fn overloaded_healthy(e: &Evidence) -> bool {
    healthy_load(e).is_some_and(|load| load.0 > 100.0)
}

/// The faulty servers' traffic, as a multiple of an equal share.
fn relative_faulty_share(e: &Evidence) -> f64 {
    faulty_share(e).0 / equal_share(e).0
}

/// Misconceptions about the weights.
pub(crate) static OPERATE: &[Misconception<Evidence>] = &[
    Misconception {
        key: "no_news_is_bad_news",
        signature: |e, unmet| {
            // One server in 20 that is starved for a fifth of the time accounts for 1% of the calls.
            is_about_errors(unmet)
                && starves_unheard(e)
                && e.probes.one_error > 0.5
                && 100 * e.unheard >= e.weight_calls
        },
        assumes: "a server with no recent responses cannot serve requests",
        instead: |e| {
            format!(
                "some servers went 10 s without a response; if asked about such a server, your function would give \
                 it almost no traffic, so it would have no chance to produce one; {} of requests succeeded",
                format_percent(e.success_rate())
            )
        },
        ask: "how would you find out that a server has recovered?",
    },
    Misconception {
        key: "equal_is_fair",
        signature: |e, unmet| {
            is_about_errors(unmet)
                && has_equal_weights(e)
                && fails_throughout(e)
                && (0.8..1.2).contains(&relative_faulty_share(e))
        },
        assumes: "treating all servers equally is always safe",
        instead: |e| {
            format!(
                "failing servers kept about an equal share of the traffic, and {} of requests failed",
                format_percent(e.error_rate())
            )
        },
        ask: "which server would you avoid if the request were your own, and which numbers identify it?",
    },
    Misconception {
        key: "green_is_well",
        signature: |e, unmet| {
            is_about_errors(unmet)
                && fails_throughout(e)
                && !e.scenario.system.fails_health_check
                && e.probes.failing > 0.8
                && e.probes.red < NEGLIGIBLE
                && e.first().0 > 3.0
        },
        assumes: "a server with a green health check is serving its users",
        instead: |e| {
            format!(
                "the failing server got {} of the requests, and its health check stayed green throughout",
                format_percent(e.first())
            )
        },
        ask: "what does a health check request from a server, and what does a user request?",
    },
    Misconception {
        key: "red_is_dead",
        signature: |e, unmet| {
            // In other scenarios, no check turns red.
            e.scenario.system.fails_health_check
                && is_about_errors(unmet)
                && e.probes.red < NEGLIGIBLE
                && e.probes.failing < 0.5
                && e.probes.one_error > 0.5
                && ejected_faulty(e)
                && (overloaded_healthy(e) || 2.0 * e.rejected().0 > e.error_rate().0)
        },
        assumes: "every server with a red health check can be ejected",
        instead: |e| {
            format!(
                "{} of {} checks were red, and the servers with red checks got less than half of an equal share; {} \
                 of requests succeeded",
                faulty_servers(e),
                e.scenario.system.servers,
                format_percent(e.success_rate())
            )
        },
        ask: "when many checks are red at once, can the remaining servers carry the load?",
    },
    Misconception {
        key: "one_error_is_enough",
        signature: |e, unmet| {
            // In the other scenarios, working servers return no errors.
            ["ordinary", "shared"].contains(&e.scenario.key)
                && is_about_errors(unmet)
                && e.probes.one_error < NEGLIGIBLE
                && e.probes.unheard > 0.5
        },
        assumes: "a single error means that a server is unhealthy",
        instead: |e| {
            format!(
                "if asked about a server with one error in 481 responses, your function would give it almost no \
                 traffic; in the runs, {} of requests failed",
                format_percent(e.error_rate())
            )
        },
        ask: "in steady state, how many of your servers return at least one error in 10 s?",
    },
    Misconception {
        key: "quick_is_well",
        signature: |e, unmet| {
            is_about_errors(unmet)
                && e.scenario.key == "fast"
                && e.probes.failing > 3.0
                && e.probes.idle < 1.5
                && e.first().0 > 7.5
        },
        assumes: "a server that responds quickly has spare capacity",
        instead: |e| {
            format!(
                "the server with the lowest latency got {} of the requests",
                format_percent(e.first())
            )
        },
        ask: "which kind of response takes a server the least time?",
    },
    Misconception {
        key: "few_open_is_room",
        signature: |e, unmet| {
            e.probes.idle > 2.5
            && *unmet != LEAST_USED_SHARE
            // Either there is no fault to blame, or the in-flight counts drew traffic to the failing servers.
            && (e.scenario.system.faults.iter().all(|fault| fault.fails == 0.0) || fails_throughout(e) && relative_faulty_share(e) > 1.2)
            // If an answer makes both mistakes, sampling noise would decide which is named.
            && !starves_unheard(e)
            // An answer that ejects servers with red checks fails for that reason instead.
            && !(e.scenario.system.fails_health_check && e.probes.red < NEGLIGIBLE)
        },
        assumes: "a server with few requests in flight will have spare capacity until the weights are next updated",
        instead: |e| {
            format!(
                "if asked about an idle server, your function would give it {:.1}× as much traffic as one with five \
                 requests in flight; a weight stays in force for a whole second, however many requests arrive there",
                e.probes.idle
            )
        },
        ask: "how much of that spare capacity is left half a second after you raise the server's weight?",
    },
    Misconception {
        key: "half_can_carry_all",
        signature: |e, _| {
            // Timeouts soon make the healthy servers look faulty too, so the ejection comes and goes.
            e.scenario.key == "half"
                && relative_faulty_share(e) < 0.8
                && e.timed_out().0 > 1.0
                && e.probes.half_fail < NEGLIGIBLE
                && e.probes.most_fail > 0.5
        },
        assumes: "the fleet can carry the load with half of its servers",
        instead: |e| {
            format!(
                "the remaining half got {} of the traffic, and {}",
                format_percent(healthy_share(e)),
                timed_out(e)
            )
        },
        ask: "how many servers does the load need, and how many are left?",
    },
    Misconception {
        key: "errors_are_ones_own",
        signature: |e, unmet| {
            is_about_errors(unmet)
                && ["half", "nine"].contains(&e.scenario.key)
                && ejected_faulty(e)
                && overloaded_healthy(e)
                && e.probes.one_error > 0.5
                && e.probes.half_fail < NEGLIGIBLE
                && e.probes.most_fail < NEGLIGIBLE
        },
        assumes: "a failing server can always be ejected, because there are enough others",
        instead: |e| {
            format!(
                "the remaining servers got more traffic than they could handle, and {}",
                timed_out(e)
            )
        },
        ask: "how many servers are left after a shared fault, and how much load do they have to carry?",
    },
    Misconception {
        key: "slow_is_sick",
        signature: |e, unmet| {
            is_about_errors(unmet)
            && e.scenario.key == "slow"
            && e.probes.slow < 0.25
            // A slow server also has more requests in flight, and the weights may be based on those.
            && e.probes.idle <= 2.5
            && e.probes.one_error > 0.5
        },
        assumes: "a slow server is an unhealthy server",
        instead: |e| {
            format!(
                "if asked about a server with twice the usual latency, your function would give it less than a \
                 quarter of the usual traffic; in the runs, {}",
                timed_out(e)
            )
        },
        ask: "how many requests per second can the slow servers still handle, and where does that traffic go now?",
    },
    Misconception {
        key: "answering_is_alike",
        signature: |e, unmet| {
            is_about_errors(unmet)
                && e.scenario.key == "slow"
                && (0.85..1.15).contains(&e.probes.slow)
                && e.probes.failing < 0.5
                && e.probes.one_error > 0.5
                && (34.0..46.0).contains(&faulty_share(e).0)
        },
        assumes: "all servers that respond have the same capacity",
        instead: |e| {
            format!(
                "the slow servers each got about as much traffic as a fast one, so their queues grew and {}",
                timed_out(e)
            )
        },
        ask: "how many requests per second can a server complete if each one takes twice as long?",
    },
];
