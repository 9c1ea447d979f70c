//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::comparison::on_day;
use crate::lab::knobs;
use crate::model::growth::Key;
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("hashed", &[("against", "hash-fullest")], "begun_other"),
    WorksheetAnswer::fact("lasts", &[], "lasts_other"),
    WorksheetAnswer::fact("reads", &[], "reads_chosen"),
    WorksheetAnswer::fact("p99_moving", &[], "p99_moving_other"),
    WorksheetAnswer::fact("answered_moving", &[], "answered_moving_chosen"),
    WorksheetAnswer::fact("answered_after", &[], "answered_after_chosen"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "answered_chosen",
    headline_text: |_| "of requests succeed",
    chart: "answered",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::ALERT_THRESHOLD.name, knobs::LARGEST_CUSTOMER.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("uneven growth", &[]),
        LabScenario::new("even growth", &[("first_half", "50")]),
        LabScenario::new("one large customer", &[("first_half", "50"), ("largest", "40")]),
        LabScenario::new(
            "eight times the growth",
            &[("first_half", "50"), ("requests", "800"), ("run_lasts", "15")],
        ),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let event = |key, happens: &str, never: &str| match run.value(key) {
        day if day.is_finite() => format!("{happens} {}", on_day(Some(day))),
        _ => never.into(),
    };
    let alert = |key| event(key, "the alert fires", "the alert never fires");
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    let mut events = [
        alert("begun_chosen"),
        event("full_chosen", "a shard fills up", "no shard fills up"),
    ];
    // List the events in the order in which they happen.
    if run.value("full_chosen") < run.value("begun_chosen") {
        events.reverse();
    }
    let [first, second] = events;
    format!(
        "With “{chosen}”, {first} and {second}; with “{other}”, {}.",
        alert("begun_other")
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let keys = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| run.knobs.get(&knob).key);
    vec![
        (knobs::FIRST_HALF.name, keys.contains(&Key::Range)),
        (knobs::RANGE_QUERIES.name, keys.contains(&Key::Hash)),
    ]
}
