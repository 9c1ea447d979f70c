//! What a failing policy did, for the opening of its verdict.

use super::{DOUBLE_CHARGED, Evidence, LOST_SALES, MISMATCHED, REPEATED, UNRESOLVED};
use design_kit::trial::{Objective, first_true};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let t = &e.totals;
    first_true(&[
        (
            *unmet == REPEATED,
            "your policy retried orders that were already charged",
        ),
        (
            *unmet == MISMATCHED && t.cancelled_but_charged > t.paid_but_uncharged,
            "your policy cancelled orders that were charged",
        ),
        (
            *unmet == MISMATCHED && t.paid_but_uncharged > 0,
            "your policy confirmed orders that were never charged",
        ),
        (
            *unmet == DOUBLE_CHARGED && t.causes.replaced_retry > 0,
            "your policy retried orders that shoppers had replaced",
        ),
        (
            *unmet == LOST_SALES,
            "your policy cancelled every order of some shoppers",
        ),
        (
            *unmet == UNRESOLVED,
            "your policy neither completed nor cancelled some orders",
        ),
    ])
}
