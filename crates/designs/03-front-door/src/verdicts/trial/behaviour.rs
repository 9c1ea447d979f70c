//! What a failing policy did, for the opening of its verdict.
//!
//! No statement may be true of the solution in the same scenario, since it would then blame something that is sound.

use super::summary::{
    can_avoid_faulty, equal_share, failed_at_faulty, faulty_servers, faulty_share, healthy_load, overloaded_the_rest,
    queued_at_healthy,
};
use super::{ERROR_RATE, Evidence, LATENCY_P99, LEAST_USED_SHARE, REJECTION_RATE, SUCCESS_RATE};
use design_kit::trial::{Objective, first_true};
use sim::{Time, secs};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let system = &e.scenario.system;
    let has_faulty = (1..system.servers).contains(&faulty_servers(e))
        && system.faults.iter().all(|fault| fault.lasting == Time::MAX);
    let relative_share = faulty_share(e).0 / equal_share(e).0;
    // A server that fails its requests adds nothing to the latency of those that succeed.
    let harms_objective = has_faulty && (*unmet != LATENCY_P99 || system.faults[0].fails == 0.0);
    let failed_at_healthy = e.error_rate().0 - failed_at_faulty(e).0 - e.rejected().0;
    first_true(&[
        (
            *unmet == LEAST_USED_SHARE,
            "your policy gave a healthy server very little traffic",
        ),
        (
            *unmet == REJECTION_RATE || 2.0 * e.rejected().0 > e.error_rate().0,
            "your policy set every weight to zero",
        ),
        (
            has_faulty && overloaded_the_rest(e) && healthy_load(e).is_some_and(|load| load.0 > 100.0),
            "your policy moved more traffic to the healthy servers than they could take",
        ),
        (
            overloaded_the_rest(e)
                || queued_at_healthy(e, unmet)
                || e.timed_out().0 >= 0.1 && failed_at_healthy > failed_at_faulty(e).0,
            "your policy overloaded some healthy servers",
        ),
        (
            harms_objective && relative_share > 1.2,
            "your policy sent a faulty server more traffic than a healthy one",
        ),
        (
            harms_objective && can_avoid_faulty(e) && relative_share > 0.8,
            "your policy sent a faulty server about its usual share",
        ),
        (
            // Slow servers may be needed for their capacity, so sending them some traffic is no mistake.
            has_faulty
                && can_avoid_faulty(e)
                && e.scenario.key != "slow"
                && *unmet == ERROR_RATE
                && 2.0 * failed_at_faulty(e).0 > e.error_rate().0,
            "your policy cut a faulty server's traffic too little or too late",
        ),
        (
            e.largest().fraction() * f64::from(system.servers) > 1.5,
            "your policy spread the traffic unevenly",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    let start = e.scenario.system.faults.iter().map(|fault| fault.from).min();
    start.filter(|start| *start >= secs(1)).is_some_and(|start| {
        let served = 100.0 * e.totals.success_rate_between(Time::ZERO, start);
        *unmet == ERROR_RATE && 100.0 - served > limit || *unmet == SUCCESS_RATE && served < limit
    })
}
