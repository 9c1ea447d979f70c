//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPolicy, FaultType};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

/// One server fails fast, for a minute.
const FAST: &[(&str, &str)] = &[("run_lasts", "60"), ("against", "two")];

/// The p99 latency with random selection needs a longer run, so `facts` computes it.
pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("fewest_share", FAST, "share_chosen"),
    WorksheetAnswer::fact("fewest_busy", FAST, "busy_chosen"),
    WorksheetAnswer::fact("two_one_in", FAST, "one_in_other"),
    WorksheetAnswer::fact(
        "silent_one_in",
        &[("run_lasts", "60"), ("fault", "silent")],
        "one_in_chosen",
    ),
    WorksheetAnswer::fact(
        "stale_fewest",
        &[("run_lasts", "60"), ("fault", "none"), ("renewed", "1000")],
        "failed_chosen",
    ),
    // For 10 s, requests take 4× as long on every server. Requests that have timed out are still processed.
    WorksheetAnswer::fact(
        "in_vain",
        &[
            ("run_lasts", "65"),
            ("fault", "slow"),
            ("broken", "20"),
            ("fault_lasts", "10"),
        ],
        "late_chosen",
    ),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "served_chosen",
    headline_text: |_| "of requests succeed (excluding the first 5 s)",
    chart: "served",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::LOAD.name, knobs::BROKEN_SERVERS.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", &[("fault", "none")]),
        LabScenario::new("one server fails fast", &[])
            .approximating(&[("share_chosen", "fewest_share"), ("busy_chosen", "fewest_busy")]),
        LabScenario::new("one server is slow", &[("fault", "slow")]),
        LabScenario::new("one server hangs", &[("fault", "silent")])
            .approximating(&[("one_in_chosen", "silent_one_in")]),
        LabScenario::new("stale counts", &[("fault", "none"), ("renewed", "1000")])
            .approximating(&[("failed_chosen", "stale_fewest")]),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let fault = run.knobs.get(&knobs::FAULT);
    let metric = if fault == FaultType::None { "p99" } else { "share" };
    let [one, other] = ["chosen", "other"].map(|side| run.text(&format!("{metric}_{side}")));
    let sample_size = run.knobs.get(&knobs::SAMPLE_SIZE);
    let [chosen, against] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| run.knobs.get(&knob).name(sample_size));
    let broken = if run.knobs.get(&knobs::BROKEN_SERVERS) > 1.0 {
        "broken servers get"
    } else {
        "broken server gets"
    };
    let shares = format!("{broken} {one} of all requests under “{chosen}” and {other} under “{against}”");
    match fault {
        FaultType::None => format!(
            "With no broken servers, the p99 latency of successful requests is {one} under “{chosen}” and {other} \
             under “{against}”."
        ),
        FaultType::FailsFast => format!(
            "With errors taking {} ms, the {shares}.",
            run.knobs.get(&knobs::ERROR_LATENCY)
        ),
        FaultType::Slow | FaultType::Hangs => format!("The {shares}."),
    }
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let fault = run.knobs.get(&knobs::FAULT);
    vec![
        (
            knobs::COUNT_REFRESH_INTERVAL.name,
            policies.iter().any(|policy| policy.counts_connections()),
        ),
        (
            knobs::SAMPLE_SIZE.name,
            policies.contains(&BuiltInPolicy::PowerOfChoices),
        ),
        (
            knobs::EJECTION_CAP.name,
            policies.contains(&BuiltInPolicy::CappedEjection),
        ),
        (
            knobs::CONCURRENCY_LIMIT.name,
            policies.contains(&BuiltInPolicy::LoadShedding),
        ),
        (knobs::BROKEN_SERVERS.name, fault != FaultType::None),
        (knobs::FAULT_DURATION.name, fault != FaultType::None),
        (knobs::ERROR_LATENCY.name, fault == FaultType::FailsFast),
        (
            knobs::FAULT_ERROR_RATE.name,
            matches!(fault, FaultType::FailsFast | FaultType::Hangs),
        ),
        (knobs::SLOWDOWN.name, fault == FaultType::Slow),
    ]
}
