//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs::{self, BuiltIn};
use crate::model::system::Fault;
use design_kit::format::counted;
use design_kit::lab::{LabScenario, Overview, RunResults, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "missing_chosen",
    headline_text: |_| "missing writes",
    chart: "servers",
    summary,
    policy_knobs: &[knobs::POLICY.name, knobs::COMPARED_WITH.name],
    main_knobs: &[knobs::WRITE_RATE.name, knobs::COPY_RATE.name, knobs::TIMEOUT.name],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("steady state", &[]),
        LabScenario::new("forgotten worker", &[("fault", "worker")]),
        LabScenario::new("long transaction", &[("fault", "transaction")]),
        LabScenario::new("replication stall", &[("fault", "stall")]),
        LabScenario::new("rollback", &[("rollback", "60")]),
    ],
    ..Overview::DEFAULT
};

/// The run that answers each worksheet question.
pub(crate) static ANSWERS: [WorksheetAnswer; 6] = [
    WorksheetAnswer::fact("copy_time", &[], "copy_chosen"),
    WorksheetAnswer::fact("catch_up", &[], "catch_up_chosen"),
    WorksheetAnswer::fact("still_old", &[], "still_old_chosen"),
    WorksheetAnswer::fact(
        "blocked_failed",
        &[("policy", "pause"), ("against", "dns"), ("disconnect", "no")],
        "failed_chosen",
    ),
    WorksheetAnswer::fact("dual_missing", &[("policy", "dual")], "missing_chosen"),
    WorksheetAnswer::fact(
        "rollback_lost",
        &[
            ("policy", "pause"),
            ("against", "dual"),
            ("reverse", "no"),
            ("rollback", "60"),
        ],
        "missing_chosen",
    ),
];

fn summary(run: &RunResults<'_>) -> String {
    let [one, other] = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| knob.option(run.knobs.get(&knob)).label);
    let [first, second] = ["chosen", "other"].map(|side| {
        let count = |key, noun| counted(run.value(&format!("{key}_{side}")) as u64, noun);
        format!(
            "{} and {}",
            count("missing", "missing write"),
            count("failed", "failed write")
        )
    });
    format!("With “{one}”, the migration has {first}; with “{other}”, it has {second}.")
}

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let sides = [run.knobs.get(&knobs::POLICY), run.knobs.get(&knobs::COMPARED_WITH)];
    let pauses = sides.contains(&BuiltIn::Pause) || sides.contains(&BuiltIn::Proxy);
    let writes_both = sides.contains(&BuiltIn::DualWrites);
    let fault_ends = matches!(
        run.knobs.get(&knobs::FAULT),
        Some(Fault::LongTransaction | Fault::Stall)
    );
    vec![
        (knobs::TIMEOUT.name, pauses),
        (knobs::REVERSES.name, pauses),
        (knobs::DISCONNECTS.name, pauses || sides.contains(&BuiltIn::Offline)),
        (knobs::REPAIR_PASSES.name, writes_both),
        (knobs::SECOND_WRITE_FAILS.name, writes_both),
        (knobs::FAULT_DURATION.name, fault_ends),
        (knobs::THROTTLED.name, run.knobs.get(&knobs::IMPORT_RATE) > 0.0),
    ]
}
