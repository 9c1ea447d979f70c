//! What a failing policy did, for the opening of its verdict.

use super::feedback::{NOTABLE_WAIT, needless_wait};
use super::{Evidence, LOST, TIMED_OUT};
use design_kit::trial::{Objective, first_true};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let made = e.decisions;
    let (is_loss, is_outage) = (*unmet == LOST, *unmet == TIMED_OUT);
    first_true(&[
        (
            is_loss && made.accepted_alone > 0 && e.scenario.key == "last-burns",
            "your policy accepted writes with only the leader in the ISR",
        ),
        (
            is_loss && made.elected_ineligible > 0,
            "your policy elected an ineligible replica",
        ),
        (
            is_loss && made.elected_damaged > 0,
            "your policy elected a replica that had lost power",
        ),
        (
            is_loss && made.elected_shorter > 0,
            "your policy passed over a replica with a longer log",
        ),
        (
            is_outage && made.rejected_with_three > 0,
            "your policy rejected writes with a full ISR",
        ),
        (
            is_outage && made.rejected_with_two > 0,
            "your policy rejected writes with two replicas in the ISR",
        ),
        (
            is_outage && made.named_unavailable > 0,
            "your policy tried to elect a replica that wasn't running",
        ),
        (
            is_outage && needless_wait(e) >= NOTABLE_WAIT,
            "your policy left the log without a leader",
        ),
        (
            is_loss && made.accepted_alone > 0,
            "your policy accepted writes with only the leader in the ISR",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective) -> bool {
    let rejects_when_healthy = e.probes.is_some_and(|probes| !probes.accepts[2]);
    *unmet == TIMED_OUT && rejects_when_healthy && e.decisions.rejected_with_three > 0
}
