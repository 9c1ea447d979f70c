//! What a failing policy did, for the opening of its verdict.

use super::{EARLY_HEDGE, EXTRA_REQUESTS, Evidence, P99_LATENCY, budget_used_up, cell, measured};
use crate::lab::comparison::MAX_EXTRA_PERCENT;
use design_kit::trial::{Objective, first_true};
use sim::ms;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let t = measured(e);
    if t.hedges == 0 {
        let hedged_earlier = e.phases.iter().any(|phase| phase.hedges > 0);
        return Some(if hedged_earlier {
            "your policy stopped hedging"
        } else {
            "your policy hedged no requests"
        });
    }
    let is_too_many = *unmet == EXTRA_REQUESTS;
    first_true(&[
        (
            2 * t.immediate_hedges > t.hedges,
            "your policy hedged before any leaf could respond",
        ),
        (
            is_too_many && has_slowdown(e) && e.scenario.key != "after",
            "your policy hedged too often during the slowdown",
        ),
        (is_too_many, "your policy hedged too often"),
        // The solution uses nearly all of its budget too, so that alone explains nothing.
        (
            budget_used_up(e) && t.hedge_delays.quantile(0.5) < EARLY_HEDGE,
            "your policy spent its hedge budget on requests that weren't late yet",
        ),
        (
            budget_used_up(e) && 100.0 * t.extra() < MAX_EXTRA_PERCENT / 2.0,
            "your policy used nearly all of a small hedge budget",
        ),
        (
            t.hedge_delays.quantile(0.5) > ms(50),
            "your policy usually waited over 50 ms to hedge",
        ),
        (t.extra() < 0.02, "your policy rarely hedged"),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    // The phase between the warm-up and the slowdown can be short, so a near miss there proves nothing.
    let (before, clear_miss) = (&e.phases[1], 1.1 * limit);
    has_slowdown(e)
        && (*unmet == EXTRA_REQUESTS && 100.0 * before.extra() > clear_miss
            || *unmet == P99_LATENCY && before.latencies.quantile(0.99).as_ms() > clear_miss)
}

fn has_slowdown(e: &Evidence) -> bool {
    cell(e).storm.is_some() || !cell(e).ramp.is_empty()
}
