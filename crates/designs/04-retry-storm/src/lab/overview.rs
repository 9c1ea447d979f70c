//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPolicy};
use design_kit::lab::{AnswerSource, LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static ANSWERS: [WorksheetAnswer; 7] = [
    WorksheetAnswer::fact("stall_tries", &[], "tries_at_end_chosen"),
    WorksheetAnswer::fact("wait_after", &[], "wait_other"),
    WorksheetAnswer::fact("recovery_none", &[], "well_other"),
    WorksheetAnswer::fact(
        "error_extra",
        &[("stall_lasts", "0"), ("failing", "20"), ("run_lasts", "60")],
        "extra_chosen",
    ),
    WorksheetAnswer::fact(
        "held_back",
        &[
            ("stall_lasts", "0"),
            ("dead_shard", "yes"),
            ("policy", "breaker-count"),
            ("run_lasts", "60"),
        ],
        "held_back_chosen",
    ),
    // The fault starts 10 s into the run.
    WorksheetAnswer::fact(
        "half_speed",
        &[
            ("capacity_left", "50"),
            ("stall_lasts", "20"),
            ("policy", "breaker-count"),
            ("run_lasts", "70"),
        ],
        "served_chosen",
    ),
    WorksheetAnswer {
        key: "useful_after",
        knobs: &[],
        source: AnswerSource::Derived {
            label: "Late responses per 1,000 completed attempts, one minute after the stall",
            unit: "",
            digits: 0,
            value: |run| 1_000.0 - run.value("useful_chosen"),
        },
    },
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "served_chosen",
    headline_text: |run| {
        if has_fault(run) {
            "of requests succeed (excluding the first 10 s)"
        } else {
            "of requests succeed (excluding the first 5 s)"
        }
    },
    chart: "useful",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::REQUEST_RATE.name, knobs::FAULT_DURATION.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("10 s stall", &[]),
        LabScenario::new("1 s stall", &[("stall_lasts", "1")]),
        LabScenario::new("half capacity", &[("capacity_left", "50"), ("stall_lasts", "20")]),
        LabScenario::new("persistent errors", &[("stall_lasts", "0"), ("failing", "20")]),
        LabScenario::new("one shard down", &[("stall_lasts", "0"), ("dead_shard", "yes")]),
    ],
    ..Overview::DEFAULT
};

fn has_fault(run: &RunResults<'_>) -> bool {
    run.knobs.get(&knobs::FAULT_DURATION) > 0.0 && run.knobs.get(&knobs::CAPACITY_LEFT) < 100.0
}

fn summary(run: &RunResults<'_>) -> String {
    let both = |what: &str| ["chosen", "other"].map(|side| run.text(&format!("{what}_{side}")));
    let [policy, against] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    if has_fault(run) {
        let [one, other] = both("well").map(|time| match time.strip_prefix("not within ") {
            Some(elapsed) => format!("has not recovered after {elapsed}"),
            None if time.starts_with('0') => "is healthy as soon as the fault ends".into(),
            None => format!("recovers in {time}"),
        });
        return format!("With “{policy}”, the system {one}; with “{against}”, it {other}.");
    }
    let [one, other] = both("extra");
    format!("There are {one} retries per 100 requests with “{policy}”, and {other} with “{against}”.")
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let combined = policies.contains(&BuiltInPolicy::BudgetAndBreaker);
    let backoff = policies.contains(&BuiltInPolicy::Backoff);
    let budgeted_backoff = backoff && run.knobs.get(&knobs::BUDGETED_BACKOFF);
    vec![
        (knobs::MAX_ATTEMPTS.name, policies != [BuiltInPolicy::NoRetries; 2]),
        (knobs::INITIAL_BACKOFF.name, backoff),
        (
            knobs::RETRY_BUDGET.name,
            combined || budgeted_backoff || policies.contains(&BuiltInPolicy::Budget),
        ),
        (
            knobs::BREAKER_COUNT.name,
            policies.contains(&BuiltInPolicy::CountBreaker),
        ),
        (
            knobs::BREAKER_RATE.name,
            combined || policies.contains(&BuiltInPolicy::RateBreaker),
        ),
        (knobs::CAPACITY_LEFT.name, run.knobs.get(&knobs::FAULT_DURATION) > 0.0),
    ]
}
