//! What a failing policy did, for the opening of its verdict.

use super::{Evidence, HEALTHY_REGION_DOWNTIME, HEALTHY_REGION_LATENCY, NEW_MACHINES, USERS_RESTORED};
use design_kit::trial::{Objective, first_true};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    first_true(&[
        (*unmet == NEW_MACHINES, "your policy requested too many machines"),
        (e.totals.largest_step == 0.0, "your policy moved no users"),
        (
            *unmet == HEALTHY_REGION_DOWNTIME,
            "your policy gave the healthy regions more users than they could serve",
        ),
        (
            *unmet == HEALTHY_REGION_LATENCY,
            "your policy left the healthy regions very little headroom",
        ),
        (
            e.totals.recent_mean(|minute| minute.moved) < if *unmet == USERS_RESTORED { 0.99 } else { 0.95 },
            "your policy left users in the lost region",
        ),
        (e.first_step() < 0.95, "your policy kept users waiting to be moved"),
    ])
}
