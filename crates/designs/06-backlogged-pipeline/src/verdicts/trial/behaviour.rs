//! What a failing policy did, for the opening of its verdict.

use super::{DISCARDED_EARLY, Evidence, INVOICES_LOST, INVOICES_WITHIN_SLO, NOTIFICATIONS_ON_TIME};
use crate::model::system::{SLICE, ratio};
use design_kit::trial::{Objective, first_true};
use sim::Time;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let all = e.totals.span(e.scenario.system.fault_start, e.scenario.system.end);
    let is_wasteful = ratio(all.wasted, all.sent) >= 0.03;
    let had_expired = 2 * (all.expired_oldest + all.expired_newest) > all.wasted;
    first_true(&[
        (
            *unmet == INVOICES_LOST,
            "your policy discarded invoices that were still useful",
        ),
        (
            *unmet == DISCARDED_EARLY || *unmet == NOTIFICATIONS_ON_TIME && all.discarded_early > all.wasted,
            "your policy discarded notifications that had time left",
        ),
        (
            is_wasteful && had_expired,
            "your policy sent messages that had already expired",
        ),
        (is_wasteful, "your policy sent messages that were about to expire"),
        (*unmet == INVOICES_WITHIN_SLO, "your policy left invoices waiting"),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    // Notifications are counted by when they were enqueued, and the last ones may have met the fault.
    let before = e.totals.span(Time::ZERO, e.scenario.system.fault_start - SLICE);
    let discarded = 100.0 * ratio(before.discarded_early, before.notifications);
    e.scenario.key != "ordinary"
        && (*unmet == INVOICES_LOST && ratio(before.lost_invoices, e.totals.runs) > limit
            || *unmet == DISCARDED_EARLY && discarded > limit
            || *unmet == NOTIFICATIONS_ON_TIME && 100.0 - discarded < limit)
}
