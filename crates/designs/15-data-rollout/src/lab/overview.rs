//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltInPlan, FaultType};
use design_kit::lab::{AnswerSource, LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("leak_harm", &[], "harm_chosen"),
    WorksheetAnswer::fact(
        "back_in_step",
        &[("plan", "all-at-once"), ("fault", "crash"), ("run_lasts", "12")],
        "recovery_chosen",
    ),
    WorksheetAnswer::fact(
        "back_in_time",
        &[
            ("plan", "all-at-once"),
            ("fault", "crash"),
            ("run_lasts", "12"),
            ("jitter", "10"),
        ],
        "recovery_chosen",
    ),
    WorksheetAnswer::fact(
        "late_harm",
        &[
            ("plan", "by-the-clock"),
            ("against", "by-reads"),
            ("fault", "crash"),
            ("read_from", "72"),
            ("run_lasts", "96"),
        ],
        "harm_chosen",
    ),
    WorksheetAnswer {
        key: "mean_wait",
        knobs: &[("fault", "none"), ("run_lasts", "24")],
        source: AnswerSource::Derived {
            label: "Mean time that a machine waits for a good change",
            unit: "h",
            digits: 1,
            // Every machine is either waiting for the change or exposed to it.
            value: |run| run.knobs.get(&knobs::RUN_LENGTH) - run.value("exposure_other"),
        },
    },
];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "reach_chosen",
    headline_text: |_| "of the fleet received the change",
    chart: "exposed",
    summary,
    policy_knobs: &[knobs::PLAN.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::BAKE_TIME.name, knobs::FAULT_DELAY.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("good change", &[("fault", "none")]),
        LabScenario::new("slow leak", &[]),
        LabScenario::new("immediate crash", &[("fault", "crash")]),
        LabScenario::new("regional fault", &[("fault", "region")]),
        LabScenario::new("dormant rows", &[("fault", "crash"), ("read_from", "30")]),
    ],
    ..Overview::DEFAULT
};

fn summary(run: &RunResults<'_>) -> String {
    let [plan, against] = [knobs::PLAN, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    if run.knobs.get(&knobs::FAULT) == FaultType::None {
        let [one, other] = ["done_chosen", "done_other"].map(|key| match run.text(key) {
            late if late.starts_with("not") => late.replace("not within", "is still incomplete after"),
            _ if run.value(key) == 0.0 => "completes immediately".into(),
            time => format!("takes {time}"),
        });
        return format!("With “{plan}”, the rollout of this good change {one}; with “{against}”, it {other}.");
    }
    let [one, other] =
        ["harm_chosen", "harm_other"].map(|key| run.text(key).replace("fleet-minutes", "").trim_end().to_owned());
    format!(
        "The harm in fleet-minutes (minutes of a total outage) is {one} with “{plan}” and {other} with “{against}”."
    )
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let plans = [run.knobs.get(&knobs::PLAN), run.knobs.get(&knobs::COMPARED_WITH)];
    let has_first_stage = plans.iter().any(|plan| *plan != BuiltInPlan::AllAtOnce);
    let has_all_stages = plans.contains(&BuiltInPlan::Timed) || plans.contains(&BuiltInPlan::ReadGated);
    let fault = run.knobs.get(&knobs::FAULT);
    let is_adjustable = matches!(fault, FaultType::Leak | FaultType::Errors);
    vec![
        (knobs::BAKE_TIME.name, has_all_stages),
        (knobs::FIRST_STAGE.name, has_first_stage),
        (knobs::SECOND_STAGE.name, has_all_stages),
        (knobs::THIRD_STAGE.name, has_all_stages),
        (knobs::ROLLBACK_MARGIN.name, has_first_stage),
        (knobs::FAULT_DELAY.name, is_adjustable),
        (knobs::FAULT_ERROR_RATE.name, is_adjustable),
        (knobs::AFFECTED_REGION.name, fault == FaultType::Errors),
    ]
}
