//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use crate::model::system::Way;
use design_kit::lab::{AnswerSource, LabScenario, Overview, RunResults, WorksheetAnswer};

/// The East's databases are permanently lost.
const LOSS: &[(&str, &str)] = &[("cut", "0"), ("away", "600")];

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "stranded_chosen",
    headline_text: |_| "writes are stranded (acknowledged, but on one coast only)",
    chart: "histories",
    summary: |run| {
        format!(
            "Write downtime, weighted by the share of writes that fail, is {} with your timeouts and {} when waiting \
             for an operator.",
            run.text("down_chosen"),
            run.text("down_wait")
        )
    },
    main_knobs: &[
        knobs::PROMOTION_TIMEOUT.name,
        knobs::FREEZE_TIMEOUT.name,
        knobs::PARTITION_DURATION.name,
    ],
    conditional_knobs,
    scenarios: &[
        LabScenario::new("43 s partition", &[]),
        LabScenario::new("5-minute partition", &[("cut", "300")]),
        LabScenario::new("flapping link", &[("flaps", "5")]),
        LabScenario::new("one-way partition", &[("way", "from-east")]),
        LabScenario::new("East databases lost", LOSS),
    ],
    ..Overview::DEFAULT
};

fn conditional_knobs(run: &RunResults<'_>) -> Vec<(&'static str, bool)> {
    let flaps = run.knobs.get(&knobs::FLAPS) > 0.0;
    let partitioned = run.knobs.get(&knobs::PARTITION_DURATION) > 0.0 && !flaps;
    vec![
        (knobs::PARTITION_DURATION.name, !flaps),
        (knobs::DIRECTION.name, partitioned),
        (
            knobs::OTHER_DIRECTION_DELAY.name,
            partitioned && run.knobs.get(&knobs::DIRECTION) != Way::Both,
        ),
        (knobs::MAX_LAG.name, run.knobs.get(&knobs::PROMOTION_TIMEOUT) > 0.0),
    ]
}

/// The worksheet answers that come from a single run. `facts` computes those that need several.
pub(crate) static ANSWERS: [WorksheetAnswer; 9] = [
    WorksheetAnswer::fact("stranded_writes", &[], "stranded_chosen"),
    WorksheetAnswer::fact("repair_hours", &[], "repair_chosen"),
    WorksheetAnswer::fact("east_page", &[], "page_east_chosen"),
    WorksheetAnswer::fact("lost_writes", LOSS, "stranded_chosen"),
    derived(
        "frozen_failures",
        &[("freeze_after", "8")],
        ("Failed writes, freeze and promote", "", 0),
        |run| (run.value("down_chosen") * run.knobs.get(&knobs::WRITE_RATE)).round(),
    ),
    // The rest answer former questions.
    derived(
        "repair_per_second",
        &[],
        ("Hours of repair per second of partition", "h", 1),
        |run| run.value("repair_chosen") / run.knobs.get(&knobs::PARTITION_DURATION),
    ),
    derived(
        "repair_after_loss",
        LOSS,
        ("Minutes of repair per second of write downtime", "min", 0),
        |run| 60.0 * run.value("repair_chosen") / run.value("down_chosen"),
    ),
    derived(
        "page_factor",
        &[],
        ("Page latency in the East, after ÷ before the promotion", "×", 0),
        |run| run.value("page_east_chosen") / run.value("page_east_wait"),
    ),
    derived(
        "page_all",
        &[],
        ("Mean page latency, after ÷ before the promotion", "×", 1),
        |run| run.value("page_chosen") / run.value("page_wait"),
    ),
];

/// An answer that is computed from the facts of the run with these knobs.
const fn derived(
    key: &'static str,
    knobs: &'static [(&'static str, &'static str)],
    (label, unit, digits): (&'static str, &'static str, usize),
    value: fn(&RunResults<'_>) -> f64,
) -> WorksheetAnswer {
    WorksheetAnswer { key, knobs, source: AnswerSource::Derived { label, unit, digits, value } }
}
