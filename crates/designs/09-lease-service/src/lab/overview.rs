//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use crate::model::system::IncidentKind;
use design_kit::lab::{AnswerSource, LabScenario, Overview, RunResults, WorksheetAnswer};

const PARTITION: &[(&str, &str)] = &[("fault", "cut"), ("lasts", "40"), ("tail", "no")];
const CRASH: &[(&str, &str)] = &[("fault", "crash")];
const OUTAGE: &[(&str, &str)] = &[("fault", "away"), ("lasts", "30"), ("tail", "no")];
const LONG_PAUSE: &[(&str, &str)] = &[("lasts", "40"), ("tail", "no")];

pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("orders", PARTITION, "orders_other"),
    WorksheetAnswer::fact("crash", CRASH, "idle_chosen"),
    WorksheetAnswer::fact("away", OUTAGE, "idle_chosen"),
    WorksheetAnswer::fact("looked", LONG_PAUSE, "spoilt_chosen"),
    WorksheetAnswer {
        key: "numbered",
        knobs: &[],
        source: AnswerSource::Derived {
            label: "Pauses per corrupted list, with a fencing token",
            unit: "",
            digits: 0,
            value: |run| 100.0 / run.value("spoilt_other"),
        },
    },
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "spoilt_chosen",
    headline_text: |_| "of incidents corrupt the list",
    chart: "first",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::LEASE_DURATION.name, knobs::PREPARATION_TIME.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("pauses of all lengths", &[]),
        LabScenario::new("40 s pause", LONG_PAUSE),
        LabScenario::new("40 s partition", PARTITION),
        LabScenario::new("holder crash", CRASH),
        LabScenario::new("30 s lock service outage", OUTAGE),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [chosen, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    format!(
        "With “{chosen}”, an incident averages {} of downtime and {} orders sent without the lease, compared with {} \
         and {} orders for “{other}”.",
        run.text("idle_chosen"),
        run.text("orders_chosen"),
        run.text("idle_other"),
        run.text("orders_other"),
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let fault = run.knobs.get(&knobs::FAULT);
    let policies = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    vec![
        (
            knobs::DEADLINE.name,
            policies.iter().any(|policy| policy.checks_clock()),
        ),
        (knobs::CLOCK_STOPS.name, fault == IncidentKind::Pause),
        (knobs::MESSAGE_DELAY.name, fault == IncidentKind::Pause),
        (knobs::FAULT_DURATION.name, fault != IncidentKind::Crash),
        (knobs::DURATIONS_VARY.name, fault != IncidentKind::Crash),
    ]
}
