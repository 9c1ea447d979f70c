//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPolicy};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const STEADY_STATE: &[(&str, &str)] = &[("emptied", "0")];
/// All nodes restart cold, in a run that is long enough to recover.
const ALL_COLD: &[(&str, &str)] = &[("emptied", "20"), ("run_lasts", "200")];

/// The query count for the first second is in `facts`, because it has to be averaged over many runs.
pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("ordinary_queries", STEADY_STATE, "queries_chosen"),
    WorksheetAnswer::fact("ordinary_p99", STEADY_STATE, "p99_chosen"),
    WorksheetAnswer::fact("limited_p99", ALL_COLD, "p99_other"),
    WorksheetAnswer::fact("four_served", &[("rule", "each")], "served_chosen"),
    WorksheetAnswer::fact("all_back", ALL_COLD, "back_other"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "served_chosen",
    headline_text: |_| "of requests succeed (excluding the first 10 s)",
    chart: "served",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::COLD_NODES.name, knobs::DATABASE_CONCURRENCY.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", STEADY_STATE),
        LabScenario::new("3 cold nodes", &[("emptied", "3")]),
        LabScenario::new("4 cold nodes", &[]),
        LabScenario::new("all nodes cold", ALL_COLD),
        LabScenario::new("database outage", &[("emptied", "0"), ("away", "20")]),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    if run.knobs.get(&knobs::COLD_NODES) == 0.0
        && run.knobs.get(&knobs::OUTAGE_DURATION) == 0.0
        && run.knobs.get(&knobs::HOT_KEY_UPDATES) == 0.0
    {
        return format!(
            "The miss rate is {} and p99 latency is {}.",
            run.text("missed_chosen"),
            run.text("p99_chosen")
        );
    }
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "With “{chosen}”, the success rate {}; with “{other}”, it {}.",
        describe_recovery(run, "back_chosen"),
        describe_recovery(run, "back_other")
    )
}

/// "is back at 99% in 7 s", or "has not recovered after 90 s".
fn describe_recovery(run: &RunResults<'_>, key: &str) -> String {
    match run.text(key) {
        late if late.starts_with("not") => late.replace("not within", "has not recovered after"),
        _ if run.value(key) == 0.0 => "stays at 99% or more".into(),
        time => format!("is back at 99% in {time}"),
    }
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    vec![(
        knobs::QUERY_LIMIT.name,
        policies.contains(&BuiltInPolicy::CoalescingWithLimit),
    )]
}
