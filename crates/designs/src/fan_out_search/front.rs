//! What the lab shows first, and what of it the worksheet asks.

use crate::lab::{Answer, Front, Of, Scene, Seen};

pub(super) static FRONT: Front = Front {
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
    main_knobs: &["hedge_after", "leaves", "queries_per_second"],
    scenes: &[
        Scene::new("steady state", &[]).formerly("an-ordinary-day"),
        Scene::new("one machine slow", &[("slow_machine", "10")]),
        Scene::new("one machine down", &[("machine_off", "1")]).formerly("one-machine-off"),
        Scene::new("every leaf slow", &[("storm_factor", "5")]),
    ],
    ..Front::DEFAULT
};

const STORM: &[(&str, &str)] = &[("storm_factor", "5")];

/// What the worksheet asks.
pub(super) static ANSWERS: [Answer; 8] = [
    Answer::fact("busy_slots", &[], "busy_wait"),
    Answer::fact("p90_wait", &[], "p90_wait"),
    Answer::fact("p90_hedged", &[], "p90_hedge"),
    Answer::fact("storm_extra", STORM, "extra"),
    Answer {
        key: "haste_work",
        knobs: &[("hedge_after", "10")],
        source: Of::Derived {
            label: "Increase in busy workers with hedging",
            unit: "%",
            digits: 0,
            value: |run| 100.0 * (run.value("busy_hedge") / run.value("busy_wait") - 1.0),
        },
    },
    Answer {
        key: "p90_gain",
        knobs: &[],
        source: Of::Derived {
            label: "p90 latency, no hedging ÷ hedging",
            unit: "×",
            digits: 0,
            value: |run| run.value("p90_wait") / run.value("p90_hedge"),
        },
    },
    Answer {
        key: "machine_off",
        knobs: &[("machine_off", "1")],
        source: Of::Derived {
            label: "Responses per partial response, without hedging",
            unit: "",
            digits: 1,
            value: |run| 1.0 / partial(run, "complete_wait"),
        },
    },
    Answer {
        key: "storm_harm",
        knobs: STORM,
        source: Of::Derived {
            label: "Partial responses, hedging ÷ no hedging",
            unit: "",
            digits: 1,
            value: |run| partial(run, "complete_hedge") / partial(run, "complete_wait"),
        },
    },
];

/// Partial answers, as a share of all.
fn partial(run: &Seen<'_>, complete: &str) -> f64 {
    1.0 - run.value(complete) / 100.0
}
