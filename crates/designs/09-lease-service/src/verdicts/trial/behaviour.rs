//! What a failing policy did, for the opening of its verdict.

use super::{CORRUPTED, DOWNTIME, Evidence, ORDERS_WITHOUT_LEASE};
use crate::model::system::ROUND;
use design_kit::trial::{Objective, first_true};
use sim::Time;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let totals = &e.totals;
    // After a rejection, a worker does nothing until its next renewal.
    let is_mostly_rejections = e.scenario.system.renewal_interval * totals.rejected > ROUND * totals.skipped;
    let is_early = fails_without_fault(e, unmet);
    first_true(&[
        (*unmet == CORRUPTED, "your policy accepted a former holder's write"),
        (
            *unmet == ORDERS_WITHOUT_LEASE,
            "your policy kept a worker running after it had lost the lease",
        ),
        (
            is_early && totals.rejected_before_fault > 0,
            "your policy rejected the lease holder's requests before any fault",
        ),
        (
            is_early,
            "your policy made the lease holder skip rounds before any fault",
        ),
        (is_mostly_rejections, "your policy rejected the lease holder's requests"),
        (totals.skipped > 0, "your policy made the lease holder skip rounds"),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective) -> bool {
    let (system, totals) = (&e.scenario.system, &e.totals);
    // A wrong clock is a fault from the start. The probes' clocks agree.
    let has_wrong_clock = system.clock_skew > Time::ZERO || system.clock_drift > 0.0;
    let may_be_the_clock = has_wrong_clock && e.probes.accepts_first_write && e.probes.accepts_second_write;
    // Only every incident will do, because a policy may remember an earlier incident's fault.
    *unmet == DOWNTIME
        && (totals.skipped_before_fault == totals.incidents
            || totals.rejected_before_fault == totals.incidents && !may_be_the_clock)
}
