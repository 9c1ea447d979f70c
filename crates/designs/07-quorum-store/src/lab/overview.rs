//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, Workload};
use design_kit::lab::{AnswerSource, LabScenario, NumberKnob, Overview, RunResults, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "stale_chosen",
    headline_text: |run| {
        if shares_baskets(run) {
            "of the added items went missing"
        } else {
            "of reads are stale"
        }
    },
    chart: "visible",
    side_names: |run| {
        let quorum = |knob: &NumberKnob| run.knobs.get(knob).min(run.knobs.get(&knobs::REPLICAS));
        let [read, write] = [&knobs::READ_QUORUM, &knobs::WRITE_QUORUM].map(quorum);
        let [other_read, other_write] = [&knobs::OTHER_READ_QUORUM, &knobs::OTHER_WRITE_QUORUM].map(quorum);
        Some([
            format!("A: R = {read}, W = {write}"),
            format!("B: R = {other_read}, W = {other_write}"),
        ])
    },
    summary: |run| {
        if shares_baskets(run) {
            return format!(
                "Of the removed items, {} came back with configuration A and {} with configuration B.",
                run.text("back_chosen"),
                run.text("back_other")
            );
        }
        if run.value("stale_chosen").is_nan() || run.value("stale_other").is_nan() {
            return "In at least one configuration, too few replicas are reachable for both a write and its read to \
                    succeed, so staleness can't be measured."
                .into();
        }
        format!(
            "The p99.9 write latency is {} with configuration A and {} with configuration B.",
            run.text("write_p999_chosen"),
            run.text("write_p999_other")
        )
    },
    main_knobs: &[
        knobs::READ_QUORUM.name,
        knobs::WRITE_QUORUM.name,
        knobs::OTHER_READ_QUORUM.name,
        knobs::OTHER_WRITE_QUORUM.name,
        knobs::READ_DELAY.name,
    ],
    conditional_knobs,
    scenarios: &[
        // Naming the workload here makes every scenario's button reset it. Shared baskets would ignore their faults.
        LabScenario::new("steady state", &[("workload", "pairs")]),
        LabScenario::new("zone outage", &[("lost", "1")]),
        LabScenario::new("zone recovers", &[("lost", "1"), ("back", "1")]),
        LabScenario::new("writes miss a zone", &[("cut", "1")]),
        LabScenario::new("regions instead of zones", &[("far", "75")]),
    ],
    ..Overview::DEFAULT
};

fn shares_baskets(run: &RunResults<'_>) -> bool {
    run.knobs.get(&knobs::WORKLOAD) == Workload::Baskets
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let pairs = !shares_baskets(run);
    let outage = run.knobs.get(&knobs::ZONES_DOWN) > 0.0;
    let recovers = outage && run.knobs.get(&knobs::ZONES_RECOVER) > 0.0;
    vec![
        (knobs::ZONES_RECOVER.name, pairs && outage),
        (knobs::READ_DELAY.name, pairs && !recovers),
        (knobs::ZONES_DOWN.name, pairs),
        (knobs::UNREACHABLE_ZONES.name, pairs),
        (knobs::PAIRS.name, pairs),
        (knobs::MERGE.name, !pairs),
    ]
}

/// The worksheet answers that come from lab runs.
pub(crate) static ANSWERS: [WorksheetAnswer; 4] = [
    WorksheetAnswer::fact("stale_11", &[], "stale_chosen"),
    WorksheetAnswer::fact("write_22", &[], "write_p999_other"),
    WorksheetAnswer::fact(
        "failed_seen",
        &[("cut", "2"), ("read", "2"), ("write", "2")],
        "found_failed_chosen",
    ),
    WorksheetAnswer {
        key: "messages_a_second",
        knobs: &[],
        source: AnswerSource::Derived {
            label: "Messages per second",
            unit: "messages/s",
            digits: 0,
            value: |run| run.value("messages_other") * 4_000.0,
        },
    },
];
