//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 4] = ["leader only", "min ISR 1", "min ISR 2", "min ISR 3"];

const HANGS: &[(&str, &str)] = &[("schedule", "hangs")];
const BOTH: &[(&str, &str)] = &[("schedule", "both")];
const POWER: &[(&str, &str)] = &[("schedule", "power")];
const PRODUCER: &[(&str, &str)] = &[("schedule", "producer")];

/// What the worksheet asks.
pub(super) static ANSWERS: [Answer; 6] = [
    Answer::fact("doubled", PRODUCER, "doubled_other"),
    Answer::fact("hangs", HANGS, "p99_other"),
    Answer::fact("both", BOTH, "refused_other"),
    Answer::fact("burns", &[], "lost_chosen"),
    Answer::fact("power", POWER, "lost_other"),
    Answer::fact(
        "anybody",
        &[("schedule", "one-by-one"), ("election", "anybody")],
        "lost_other",
    ),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "lost_chosen",
    headline_text: |_| "acknowledged records are lost",
    chart: "first",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["election", "flush"],
    conditional_knobs: |run| vec![("idempotent", run.any(&["rule", "against"], &[1.0, 2.0, 3.0]))],
    scenes: &[
        Scene::new("a follower hangs", HANGS),
        Scene::new("both followers crash", BOTH),
        Scene::new("the last broker is destroyed", &[]).formerly("the-last-one-burns"),
        Scene::new("all brokers lose power", POWER).formerly("all-lose-power"),
        Scene::new("the producer restarts", PRODUCER),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let count = |key: &str, noun: &str| {
        let text = run.text(key);
        format!("{text} {noun}{}", if text == "1" { "" } else { "s" })
    };
    let policy = |knob| RULE_NAMES[run.at(knob) as usize];
    format!(
        "The “{}” run ends with {} and {}, compared with {} and {} for “{}”.",
        policy("rule"),
        count("refused_chosen", "timeout"),
        count("doubled_chosen", "duplicate"),
        count("refused_other", "timeout"),
        count("doubled_other", "duplicate"),
        policy("against")
    )
}
