//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use crate::model::rules::Admission;
use crate::model::system::Fault;
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

const STEADY: &[(&str, &str)] = &[("fault", "none")];
const PEAK: &[(&str, &str)] = &[("utilisation", "85")];
const FLOOD: &[(&str, &str)] = &[("fault", "flood")];
const HARDWARE: &[(&str, &str)] = &[("fault", "hardware"), ("count", "3"), ("utilisation", "40")];

pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("survivors", &[("utilisation", "40")], "utilisation_chosen"),
    WorksheetAnswer::fact("latency", STEADY, "p99_chosen"),
    WorksheetAnswer::fact("flooded", FLOOD, "missing_chosen"),
    WorksheetAnswer::fact("hardware", HARDWARE, "missing_chosen"),
    WorksheetAnswer::fact("poisoned", PEAK, "success_chosen"),
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "success_chosen",
    headline_text: |_| "of the regular tenants' requests succeed",
    chart: "success",
    summary,
    policy_knobs: &[knobs::LAYOUT.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::UTILISATION.name, knobs::ADMISSION.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("poison tenant", &[]),
        LabScenario::new("poison tenant at peak", PEAK),
        LabScenario::new("flood", FLOOD),
        LabScenario::new("3 hardware failures", HARDWARE),
        LabScenario::new("steady state", STEADY),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::LAYOUT, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "With “{chosen}”, {} of the regular tenants miss their SLO, compared with {} for “{other}”.",
        run.text("missing_chosen"),
        run.text("missing_other"),
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let (fault, admission) = (run.knobs.get(&knobs::FAULT), run.knobs.get(&knobs::ADMISSION));
    let both_limits = admission == Admission::QueueAndTenantLimits;
    vec![
        (knobs::COUNT.name, fault != Fault::None),
        (knobs::FLOOD_RATE.name, fault == Fault::Flood),
        (knobs::REASSIGN.name, matches!(fault, Fault::Poison | Fault::Hardware)),
        (knobs::RATE_LIMIT.name, admission == Admission::RateLimit),
        (
            knobs::QUEUE_LIMIT.name,
            both_limits || admission == Admission::QueueLimit,
        ),
        (knobs::TENANT_LIMIT.name, both_limits),
    ]
}
