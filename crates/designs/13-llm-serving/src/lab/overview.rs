//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPolicy};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const MORE_TRAFFIC: &[(&str, &str)] = &[("rate", "12")];
const HOT_TENANT: &[(&str, &str)] = &[("policy", "hash"), ("hot", "30")];
const CRASH: &[(&str, &str)] = &[
    ("policy", "cache"),
    ("against", "limit"),
    ("rate", "12"),
    ("crashed", "3"),
];
const LARGER_FLEET: &[(&str, &str)] = &[("replicas", "16"), ("rate", "16")];

/// The cost at capacity is in `facts`, because finding the capacity takes several runs.
pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("larger_fleet", LARGER_FLEET, "hit_rate_chosen"),
    WorksheetAnswer::fact("token_time", &[], "token_time_other"),
    WorksheetAnswer::fact("more_traffic", MORE_TRAFFIC, "p90_chosen"),
    WorksheetAnswer::fact("hot_tenant", HOT_TENANT, "late_chosen"),
    WorksheetAnswer::fact("crash", CRASH, "p90_chosen"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "on_time_chosen",
    headline_text: |_| "of requests are on time",
    chart: "on_time",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::REQUEST_RATE.name, knobs::HOT_SHARE.name, knobs::CRASHED.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", &[]),
        LabScenario::new("more traffic", MORE_TRAFFIC),
        LabScenario::new("larger fleet", LARGER_FLEET),
        LabScenario::new("hot tenant", HOT_TENANT),
        LabScenario::new("3 replicas crash", CRASH),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "With “{chosen}”, the hit rate is {} and p90 time to first token is {}; with “{other}”, they are {} and {}.",
        run.text("hit_rate_chosen"),
        run.text("p90_chosen"),
        run.text("hit_rate_other"),
        run.text("p90_other")
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let has_limit = policies.contains(&BuiltInPolicy::WithQueueLimit);
    vec![
        (
            knobs::IMBALANCE.name,
            has_limit || policies.contains(&BuiltInPolicy::CacheAware),
        ),
        (knobs::QUEUE_LIMIT.name, has_limit),
        (knobs::COLD_START.name, run.knobs.get(&knobs::CRASHED) > 0.0),
    ]
}
