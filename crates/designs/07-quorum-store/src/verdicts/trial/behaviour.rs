//! What a failing policy did, for the opening of its verdict.

use super::merging::{Evidence, ITEMS_LOST, ITEMS_RESURRECTED, OUT_OF_DATE, REPAIRS, has_fault};
use crate::model::system::Merged;
use design_kit::trial::{Objective, first_true};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let probes = &e.probes;
    first_true(&[
        (
            *unmet == ITEMS_LOST && probes.discards_concurrent && !(probes.keeps_the_first || probes.keeps_the_second),
            "your policy can discard one of two concurrent versions",
        ),
        (
            *unmet == ITEMS_LOST,
            "your policy discarded versions that held new items",
        ),
        (
            *unmet == ITEMS_RESURRECTED,
            "your policy kept items that another version had removed",
        ),
        (
            *unmet == OUT_OF_DATE && e.merged.repairs == 0,
            "your policy made no repairs",
        ),
        (*unmet == OUT_OF_DATE, "your policy left some differences unrepaired"),
        (
            *unmet == REPAIRS && !has_fault(e),
            "your policy made repairs although no write was dropped",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
    let share: fn(&Merged) -> f64 = match unmet {
        _ if *unmet == ITEMS_LOST => Merged::lost,
        _ if *unmet == ITEMS_RESURRECTED => Merged::resurrected,
        _ if *unmet == REPAIRS => Merged::repairs_per_read,
        _ => return false,
    };
    // A fault that does most of the damage deserves the headline.
    let control = e.control.as_ref().map_or(0.0, share);
    100.0 * control > limit && 2.0 * control > share(&e.merged)
}
