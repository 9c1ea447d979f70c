//! What a failing policy did, for the opening of its verdict.

use super::{AVOIDABLE_FREEZE, DATA_FREEZE, Evidence, GOOD_CHANGES_STOPPED};
use crate::model::system::Outcome;
use design_kit::trial::{Objective, first_true};

pub(super) fn describe(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
    let usually = |condition: fn(&Outcome) -> bool| e.totals.share(condition) > 0.5;
    if e.scenario.system.fault.is_none() {
        let stopped = *unmet == GOOD_CHANGES_STOPPED || e.totals.stopped().0 > 0.0 && e.stops_delay();
        return Some(if stopped {
            "your policy stopped good changes"
        } else {
            "your policy held good changes back"
        });
    }
    first_true(&[
        (
            is_about_freeze(unmet) && e.policy_used_kill_switch(),
            "your policy activated the kill switch",
        ),
        (
            usually(|run| run.completed_at.is_some()),
            "your policy sent a bad change to every machine",
        ),
        (
            usually(|run| !run.stopped_by_policy),
            "your policy did not stop a bad change",
        ),
        (
            e.manual_repairs() > 0.0 && usually(|run| run.frozen_at.is_none()),
            "your policy rolled back a change that had crashed machines",
        ),
        (
            usually(|run| run.first_failure.is_some()),
            "your policy let a bad change fail requests before stopping it",
        ),
    ])
}

pub(super) fn fails_without_fault(e: &Evidence, unmet: &Objective) -> bool {
    let froze_first =
        |run: &Outcome| run.frozen_by_policy() && run.first_failure.is_none_or(|hit| run.frozen_at < Some(hit));
    is_about_freeze(unmet) && e.totals.runs.iter().all(froze_first)
}

fn is_about_freeze(unmet: &Objective) -> bool {
    *unmet == DATA_FREEZE || *unmet == AVOIDABLE_FREEZE
}
