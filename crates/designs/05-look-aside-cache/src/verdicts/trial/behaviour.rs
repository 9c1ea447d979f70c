//! What a failing policy did, for the opening of its verdict.

use super::{
    DUPLICATE_QUERIES, Evidence, QUERIES, RECOVERY_TIME, STALE_AFTER_OUTAGE, STALE_RESPONSES, SUCCESS_AFTER_OUTAGE,
    SUCCESS_RATE, counts, is_about_availability,
};
use crate::model::system::ratio;
use design_kit::trial::{Objective, first_true};
use sim::Time;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let c = counts(e);
    let explains_failures = |count: u64| is_about_availability(unmet) && 2 * count > c.requests - c.succeeded;
    // Wasted queries fail no request until they overload the database.
    let is_about_load = !is_about_availability(unmet) || c.timeouts > 0;
    first_true(&[
        (
            e.totals.span(Time::ZERO, e.scenario.system.end).queries == 0,
            "your policy sent no queries",
        ),
        (c.queries == 0, "your policy stopped sending queries"),
        (
            *unmet == STALE_RESPONSES || *unmet == STALE_AFTER_OUTAGE,
            "your policy kept serving entries that it had not refreshed",
        ),
        (2 * c.retries > c.queries, "your policy retried failed queries at once"),
        (
            *unmet == DUPLICATE_QUERIES || is_about_load && 5 * c.duplicates > c.queries,
            "your policy queried keys that were already being fetched",
        ),
        (
            10 * c.timeouts > c.queries,
            "your policy sent more queries than the database could complete in time",
        ),
        (c.deleted > 0, "your policy deleted entries after errors"),
        (
            explains_failures(c.waited_without_query),
            "your policy made requests wait with no query in flight",
        ),
        (
            explains_failures(c.failed_with_entry),
            "your policy failed requests that had a stale entry",
        ),
        (
            explains_failures(c.rejected),
            "your policy failed misses without sending a query",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    let system = &e.scenario.system;
    let has_fault = system.cold_nodes > 0 || system.outage > Time::ZERO;
    let before = e.totals.span(Time::ZERO, system.fault_start);
    let per_100 = |count| 100.0 * ratio(count, before.requests);
    has_fault
        && ((*unmet == SUCCESS_RATE || *unmet == SUCCESS_AFTER_OUTAGE) && per_100(before.succeeded) < limit
            || *unmet == RECOVERY_TIME && e.totals.recovery_time(Time::ZERO, system.fault_start).is_none()
            || *unmet == QUERIES && per_100(before.queries) > limit)
}
