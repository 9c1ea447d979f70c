//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use design_kit::lab::{AnswerSource, LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "p99_wait",
    headline_text: |_| "p99 latency",
    chart: "times",
    summary: |run| {
        format!(
            "Hedging increased leaf requests by {}; {} of responses were complete with hedging, and {} without.",
            run.text("extra"),
            run.text("complete_hedge"),
            run.text("complete_wait")
        )
    },
    main_knobs: &[knobs::HEDGE_DELAY.name, knobs::LEAVES.name, knobs::QUERY_RATE.name],
    scenarios: &[
        LabScenario::new("steady state", &[]),
        LabScenario::new("one machine slow", &[("slow_machine", "10")]),
        LabScenario::new("one machine down", &[("machine_off", "1")]),
        LabScenario::new("every leaf slow", &[("storm_factor", "5")]),
    ],
    ..Overview::DEFAULT
};

const STORM: &[(&str, &str)] = &[("storm_factor", "5")];

pub(crate) static ANSWERS: [WorksheetAnswer; 8] = [
    WorksheetAnswer::fact("busy_slots", &[], "busy_wait"),
    WorksheetAnswer::fact("p90_wait", &[], "p90_wait"),
    WorksheetAnswer::fact("p90_hedged", &[], "p90_hedge"),
    WorksheetAnswer::fact("storm_extra", STORM, "extra"),
    WorksheetAnswer {
        key: "haste_work",
        knobs: &[("hedge_after", "10")],
        source: AnswerSource::Derived {
            label: "Increase in busy workers with hedging",
            unit: "%",
            digits: 0,
            value: |run| 100.0 * (run.value("busy_hedge") / run.value("busy_wait") - 1.0),
        },
    },
    WorksheetAnswer {
        key: "p90_gain",
        knobs: &[],
        source: AnswerSource::Derived {
            label: "p90 latency, no hedging ÷ hedging",
            unit: "×",
            digits: 0,
            value: |run| run.value("p90_wait") / run.value("p90_hedge"),
        },
    },
    WorksheetAnswer {
        key: "machine_off",
        knobs: &[("machine_off", "1")],
        source: AnswerSource::Derived {
            label: "Responses per partial response, without hedging",
            unit: "",
            digits: 1,
            value: |run| 1.0 / partial(run, "complete_wait"),
        },
    },
    WorksheetAnswer {
        key: "storm_harm",
        knobs: STORM,
        source: AnswerSource::Derived {
            label: "Partial responses, hedging ÷ no hedging",
            unit: "",
            digits: 1,
            value: |run| partial(run, "complete_hedge") / partial(run, "complete_wait"),
        },
    },
];

/// The fraction of responses that were partial.
fn partial(run: &RunResults<'_>, complete: &str) -> f64 {
    1.0 - run.value(complete) / 100.0
}
