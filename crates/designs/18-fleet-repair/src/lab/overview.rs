//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltIn};
use crate::model::system::Fault;
use design_kit::format::counted;
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "downtime_chosen",
    headline_text: |_| "of downtime, including repairs",
    chart: "serving",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[
        knobs::RATE_LIMIT.name,
        knobs::CONCURRENCY_LIMIT.name,
        knobs::THRESHOLD.name,
    ],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", &[("fault", "none"), ("run_lasts", "24")]),
        LabScenario::new("dead racks", &[("fault", "dead")]),
        LabScenario::new("false alarms", &[("fault", "false-alarm")]),
        LabScenario::new("hung nodes", &[]),
        LabScenario::new("bad update", &[("fault", "bad-update")]),
    ],
    ..Overview::DEFAULT
};

/// The run that answers each worksheet question.
pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("rate_down", &[("fault", "false-alarm")], "down_chosen"),
    WorksheetAnswer::fact(
        "daily_replaced",
        &[("fault", "none"), ("run_lasts", "24")],
        "replaced_chosen",
    ),
    WorksheetAnswer::fact(
        "loop_replaced",
        &[
            ("rate", "off"),
            ("stop_above", "40"),
            ("fault", "false-alarm"),
            ("nodes", "20"),
            ("run_lasts", "12"),
        ],
        "replaced_chosen",
    ),
    WorksheetAnswer::fact(
        "threshold_down",
        &[
            ("rate", "off"),
            ("stop_above", "40"),
            ("fault", "bad-update"),
            ("over", "60"),
        ],
        "down_chosen",
    ),
    WorksheetAnswer::fact("unguarded_lost", &[], "lost_other"),
    WorksheetAnswer::fact(
        "batched_lost",
        &[("rate", "off"), ("at_once", "10"), ("run_lasts", "8")],
        "lost_chosen",
    ),
];

fn summary(run: &RunResults<'_>) -> String {
    let [one, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    let [first, second] = ["chosen", "other"].map(|side| {
        let count = |key, noun| counted(run.value(&format!("{key}_{side}")) as u64, noun);
        format!(
            "{} and loses {}",
            count("replaced", "replacement"),
            count("lost", "shard")
        )
    });
    format!("With “{one}”, the fleet has {first}; with “{other}”, it has {second}.")
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let sides = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let has_safeguards = sides.contains(&BuiltIn::Proposal) || sides.contains(&BuiltIn::RebootFirst);
    let has_budget = sides.contains(&BuiltIn::Budgeted);
    let incident = run.knobs.get(&knobs::INCIDENT);
    vec![
        (knobs::GRACE.name, sides != [BuiltIn::Off; 2]),
        (knobs::RATE_LIMIT.name, has_safeguards),
        (knobs::CONCURRENCY_LIMIT.name, has_safeguards),
        (knobs::THRESHOLD.name, has_safeguards),
        (
            knobs::COUNTS_REPAIRING.name,
            has_safeguards && run.knobs.get(&knobs::THRESHOLD) > 0.0,
        ),
        (knobs::BUDGET.name, has_budget),
        (knobs::PROBATION.name, has_budget),
        (
            knobs::AFFECTED_NODES.name,
            incident.is_some_and(|fault| !fault.affects_racks()),
        ),
        (knobs::AFFECTED_RACKS.name, incident.is_some_and(Fault::affects_racks)),
        (knobs::SPREAD.name, incident.is_some()),
        (knobs::WORKS_FOR.name, incident == Some(Fault::BadUpdate)),
        (knobs::PARTITION_DURATION.name, incident == Some(Fault::Partitioned)),
    ]
}
