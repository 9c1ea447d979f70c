//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::{knobs, parameters};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const STEADY_STATE: &[(&str, &str)] = &[("outage", "0"), ("run_lasts", "100")];

pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("vain_share", &[], "wasted_chosen"),
    WorksheetAnswer::fact("ordinary_p99", STEADY_STATE, "p99_chosen"),
    WorksheetAnswer::fact("drained", &[], "drained_chosen"),
    WorksheetAnswer::fact("longest_invoice", &[], "longest_other"),
    WorksheetAnswer::fact("looked", &[("against", "newest-useful")], "drained_other"),
    WorksheetAnswer::fact("left", &[("again", "yes"), ("outage", "15")], "left_chosen"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "in_time_chosen",
    headline_text: |_| "of notifications in the counted period are on time",
    chart: "in_time",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::OUTAGE_DURATION.name, knobs::NOTIFICATION_TTL.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", STEADY_STATE),
        LabScenario::new("30-minute outage", &[]),
        LabScenario::new("one-hour TTL", &[("useful", "60")]),
        LabScenario::new("traffic spike", &[("outage", "0"), ("rush", "1.5")]),
        LabScenario::new("customers retry", &[("again", "yes"), ("outage", "15")]),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    let (first, last) = parameters::system(&run.knobs).counted_minutes();
    format!(
        "The counted period is minutes {first} to {last}, and {} of its invoices are sent within 2 hours with \
         “{chosen}”, against {} with “{other}”.",
        run.text("soon_chosen"),
        run.text("soon_other")
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    vec![(
        knobs::SAFETY_MARGIN.name,
        policies.iter().any(|policy| policy.discards_expired()),
    )]
}
