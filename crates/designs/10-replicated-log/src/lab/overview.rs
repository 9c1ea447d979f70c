//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, AckPolicy};
use crate::model::policy::Acks;
use design_kit::lab::{ChoiceKnob, LabScenario, Overview, RunResults, WorksheetAnswer};

const HANGS: &[(&str, &str)] = &[("schedule", "hangs")];
const BOTH: &[(&str, &str)] = &[("schedule", "both")];
const POWER: &[(&str, &str)] = &[("schedule", "power")];
const PRODUCER: &[(&str, &str)] = &[("schedule", "producer")];

/// The worksheet answers that come from lab runs.
pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("doubled", PRODUCER, "doubled_other"),
    WorksheetAnswer::fact("hangs", HANGS, "p99_other"),
    WorksheetAnswer::fact("both", BOTH, "refused_other"),
    WorksheetAnswer::fact("burns", &[], "lost_chosen"),
    WorksheetAnswer::fact("power", POWER, "lost_other"),
    WorksheetAnswer::fact(
        "anybody",
        &[("schedule", "one-by-one"), ("election", "anybody")],
        "lost_other",
    ),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "lost_chosen",
    headline_text: |_| "acknowledged records are lost",
    chart: "first",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::ELECTION.name, knobs::FLUSH.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("a follower hangs", HANGS),
        LabScenario::new("both followers crash", BOTH),
        LabScenario::new("the last broker is destroyed", &[]),
        LabScenario::new("all brokers lose power", POWER),
        LabScenario::new("the producer restarts", PRODUCER),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let count = |key: &str, noun: &str| {
        let text = run.text(key);
        format!("{text} {noun}{}", if text == "1" { "" } else { "s" })
    };
    let policy = |knob: ChoiceKnob<AckPolicy>| knob.option(run.knobs.get(&knob)).label;
    format!(
        "The “{}” run ends with {} and {}, compared with {} and {} for “{}”.",
        policy(knobs::POLICY),
        count("refused_chosen", "timeout"),
        count("doubled_chosen", "duplicate"),
        count("refused_other", "timeout"),
        count("doubled_other", "duplicate"),
        policy(knobs::COMPARED_WITH)
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let uses_acks_all = policies.iter().any(|policy| policy.acks() == Acks::All);
    vec![(knobs::IDEMPOTENT.name, uses_acks_all)]
}
