//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPolicy};
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const BUSY_WITH_OUTAGE: &[(&str, &str)] = &[("usual", "80"), ("stops_for", "30")];
const SHORT_OUTAGE: &[(&str, &str)] = &[("stops_for", "12")];

pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("most", &[], "most_other"),
    WorksheetAnswer::fact("time", &[("usual", "55")], "time_other"),
    WorksheetAnswer::fact("at_once", &[], "lost_chosen"),
    WorksheetAnswer::fact("moved", BUSY_WITH_OUTAGE, "moved_other"),
    WorksheetAnswer::fact("launches", SHORT_OUTAGE, "launches_other"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "lost_chosen",
    headline_text: |_| "of service lost, averaged over all users",
    chart: "served",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::UTILISATION.name, knobs::OUTAGE_DURATION.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("normal headroom", &[]),
        LabScenario::new("high headroom", &[("usual", "45")]),
        LabScenario::new("short control plane outage", SHORT_OUTAGE),
        LabScenario::new("low headroom and long outage", BUSY_WITH_OUTAGE),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "Users in the healthy regions have {} of downtime with “{chosen}”, and {} with “{other}”.",
        run.text("harmed_chosen"),
        run.text("harmed_other")
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let has_outage = run.knobs.get(&knobs::OUTAGE_DURATION) > 0.0;
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    vec![
        (knobs::STOPPED_SERVICE.name, has_outage),
        (knobs::BREAK_GLASS_KEY.name, has_outage),
        (knobs::STEP_SIZE.name, policies.contains(&BuiltInPolicy::ByHeadroom)),
    ]
}
