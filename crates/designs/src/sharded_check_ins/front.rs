//! What the lab shows first, and what the worksheet asks of its runs.

use super::pair::on_day;
use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 4] = [
    "range, alert on mean",
    "range, alert on fullest",
    "hash, alert on mean",
    "hash, alert on fullest",
];

/// What the worksheet asks: nearly all of it stands in the run with which the lab opens.
pub(super) static ANSWERS: [Answer; 6] = [
    Answer::fact("hashed", &[("against", "hash-fullest")], "begun_other"),
    Answer::fact("lasts", &[], "lasts_other"),
    Answer::fact("reads", &[], "reads_chosen"),
    Answer::fact("p99_moving", &[], "p99_moving_other"),
    Answer::fact("answered_moving", &[], "answered_moving_chosen"),
    Answer::fact("answered_after", &[], "answered_after_chosen"),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "answered_chosen",
    headline_text: |_| "of requests succeed",
    chart: "answered",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["at", "largest"],
    conditional_knobs: |run| {
        let any = |rules: &[f64]| run.any(&["rule", "against"], rules);
        vec![("first_half", any(&[0.0, 1.0])), ("neighbours", any(&[2.0, 3.0]))]
    },
    scenes: &[
        Scene::new("uneven growth", &[]).formerly("the-first-half-grows-faster"),
        Scene::new("even growth", &[("first_half", "50")]).formerly("both-halves-grow-alike"),
        Scene::new("one large customer", &[("first_half", "50"), ("largest", "40")]),
        Scene::new(
            "eight times the growth",
            &[("first_half", "50"), ("requests", "800"), ("run_lasts", "15")],
        ),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let event = |key, happens: &str, never: &str| match run.value(key) {
        day if day.is_finite() => format!("{happens} {}", on_day(Some(day))),
        _ => never.into(),
    };
    let alert = |key| event(key, "the alert fires", "the alert never fires");
    let [chosen, other] = ["rule", "against"].map(|key| RULE_NAMES[run.at(key) as usize]);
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
