//! What a failing policy did, for the opening of its verdict.

use super::summary::NOTABLY_LATE;
use super::{
    Evidence, HEALTHY_REQUESTS_REJECTED, LATENCY_P99, PEAK_AMPLIFICATION, RECOVERY_TIME, REJECTED_AFTER_WARM_UP,
    RETRY_RATE, SUCCESS_RATE, counts, final_counts, late_responses, mostly_immediate, system,
};
use crate::model::system::{HEALTHY_SUCCESS_RATE, ratio};
use design_kit::trial::{Objective, first_true};
use sim::Time;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let c = counts(e);
    let is_about_load = *unmet == PEAK_AMPLIFICATION || *unmet == RETRY_RATE;
    let is_about_rejections = *unmet == HEALTHY_REQUESTS_REJECTED || *unmet == REJECTED_AFTER_WARM_UP;
    // Retries can overload the dependency in any scenario, and then a lack of them explains nothing.
    let is_overloaded = system(e).slowdown.is_some() || late_responses(e).0 > NOTABLY_LATE;
    let last = final_counts(e);
    let is_kept_unhealthy = *unmet == RECOVERY_TIME
        && 1.0 - ratio(last.rejected_locally, last.requests) < HEALTHY_SUCCESS_RATE
        && 2 * last.rejected_locally > last.requests - last.succeeded;
    let explains_failures =
        |count: u64| !is_about_load && *unmet != LATENCY_P99 && 2 * count > c.requests - c.succeeded;
    first_true(&[
        (
            is_about_rejections || is_kept_unhealthy || explains_failures(c.rejected_locally),
            "your policy rejected requests without sending them",
        ),
        (
            explains_failures(c.rejected_retries),
            "your policy rejected its own retries in `may_send`",
        ),
        (c.retries == 0 && !is_overloaded, "your policy sent no retries"),
        (
            *unmet == LATENCY_P99 && !mostly_immediate(e),
            "your policy waited before retrying",
        ),
        (
            is_overloaded && 10 * c.retries > c.requests,
            "your policy kept retrying against an overloaded dependency",
        ),
        (is_about_load, "your policy kept retrying while attempts failed"),
        (
            !is_overloaded && *unmet != LATENCY_P99,
            "your policy didn't retry some failed attempts in time, or at all",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    // Before an error burst, some attempts are already lost. The probe rules out a reaction to those.
    let burst = system(e).error_burst.filter(|_| e.probes.stops_when_healthy);
    let start = system(e)
        .slowdown
        .map(|fault| fault.from)
        .or(burst.map(|(from, _)| from));
    let before = e.totals.span(Time::ZERO, start.unwrap_or(Time::ZERO));
    let sent = 1.0 - ratio(before.rejected_locally, before.requests);
    *unmet == RECOVERY_TIME && sent < HEALTHY_SUCCESS_RATE || *unmet == SUCCESS_RATE && 100.0 * sent < limit
}
