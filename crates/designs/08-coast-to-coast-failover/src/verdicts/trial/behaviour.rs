//! What a failing policy did, for the opening of its verdict.

use super::{BOTH_COASTS, DOWNTIME, Evidence, PAGE_LATENCY, PROMOTIONS, REPAIR, STRANDED};
use design_kit::trial::{Objective, first_true};
use sim::Time;

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let (o, timing) = (&e.outcome, &e.timing);
    let is_loss = e.scenario.key == "lost";
    let kept_writing = !is_loss && (*unmet == STRANDED || *unmet == BOTH_COASTS || *unmet == REPAIR);
    let is_outage = *unmet == DOWNTIME || *unmet == PAGE_LATENCY && o.page(true).is_none();
    let promoted = timing.promotion.occurred();
    first_true(&[
        (
            timing.promotion.before_fault > 0,
            "your policy promoted the West while the East was healthy",
        ),
        (
            is_outage && timing.freeze.before_fault > 0,
            "your policy froze the East while it was healthy",
        ),
        (timing.failbacks > 0, "your policy moved the primary back to the East"),
        (
            promoted && e.scenario.key == "behind",
            "your policy promoted a replica that was far behind",
        ),
        (
            kept_writing && promoted && !timing.freeze.occurred(),
            "your policy promoted the West, but the East never froze",
        ),
        (
            kept_writing && timing.resumed > 0,
            "your policy lifted the freeze during the partition",
        ),
        (
            kept_writing && o.longest_overlap > Time::ZERO,
            "your policy promoted the West before the East froze",
        ),
        (
            kept_writing && promoted,
            "your policy let the partitioned East accept writes, then promoted the West",
        ),
        (is_loss && !promoted, "your policy never promoted the West"),
        (
            is_outage && timing.freeze.occurred() && o.page(true).is_none(),
            "your policy left the primary frozen",
        ),
        (
            is_outage && timing.freeze.occurred() && !promoted,
            "your policy froze the East although it was not being replaced",
        ),
        (is_outage && is_loss, "your policy waited before promoting the West"),
        (promoted, "your policy promoted the West"),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective) -> bool {
    let (timing, runs) = (&e.timing, e.outcome.runs);
    // The probes rule out a reaction to replication lag, which one scenario has from the start.
    let froze = timing.freeze.before_fault == runs && e.probes.freezes_when_healthy;
    let promoted = timing.promotion.before_fault == runs && e.probes.promotes_when_healthy;
    froze && (*unmet == DOWNTIME || *unmet == PAGE_LATENCY)
        || promoted && (*unmet == PAGE_LATENCY || *unmet == PROMOTIONS)
}
