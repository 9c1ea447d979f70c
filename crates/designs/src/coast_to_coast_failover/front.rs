//! What the lab shows first, and what its runs answer of the worksheet.

use crate::lab::{Answer, ByName, Front, Of, Scene, Seen};

/// The East's databases are lost for good.
const LOSS: &[(&str, &str)] = &[("cut", "0"), ("away", "600")];

pub(super) static FRONT: Front = Front {
    headline_fact: "stranded_chosen",
    headline_text: |_| "writes are stranded (acknowledged, but on one coast only)",
    chart: "histories",
    summary: |run| {
        format!(
            "Write downtime, weighted by the share of writes that fail, is {} with your timeouts and {} when waiting for an operator.",
            run.text("down_chosen"),
            run.text("down_wait")
        )
    },
    main_knobs: &["promote_after", "freeze_after", "cut"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("43 s partition", &[]).formerly("a-cut-of-43-seconds"),
        Scene::new("5-minute partition", &[("cut", "300")]).formerly("a-cut-of-five-minutes"),
        Scene::new("flapping link", &[("flaps", "5")]).formerly("the-link-comes-and-goes"),
        Scene::new("one-way partition", &[("way", "from-east")]).formerly("the-east-only-hears"),
        Scene::new("East databases lost", LOSS).formerly("the-east's-databases-are-lost"),
    ],
    ..Front::DEFAULT
};

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    let flaps = run.at("flaps") > 0.0;
    let cut = run.at("cut") > 0.0 && !flaps;
    vec![
        ("cut", !flaps),
        ("way", cut),
        ("other_later", cut && run.at("way") > 0.0),
        ("max_lag", run.at("promote_after") > 0.0),
    ]
}

/// What the worksheet asks of one run; `facts.rs` has what several runs answer.
pub(super) static ANSWERS: [Answer; 4] = [
    sum(
        "repair_per_second",
        &[],
        ("Hours of repair per second of partition", "h", 1),
        |run| run.value("repair_chosen") / run.at("cut"),
    ),
    sum(
        "repair_after_loss",
        LOSS,
        ("Minutes of repair per second of write downtime", "min", 0),
        |run| 60.0 * run.value("repair_chosen") / run.value("down_chosen"),
    ),
    sum(
        "page_factor",
        &[],
        ("Page latency in the East, after ÷ before the promotion", "×", 0),
        |run| run.value("page_east_chosen") / run.value("page_east_wait"),
    ),
    sum(
        "page_all",
        &[],
        ("Mean page latency, after ÷ before the promotion", "×", 1),
        |run| run.value("page_chosen") / run.value("page_wait"),
    ),
];

/// An answer that is worked out from results of the run with these knobs: its label, its unit, and the digits worth printing.
const fn sum(
    key: &'static str,
    knobs: &'static [(&'static str, &'static str)],
    (label, unit, digits): (&'static str, &'static str, usize),
    value: fn(&Seen<'_>) -> f64,
) -> Answer {
    Answer { key, knobs, source: Of::Derived { label, unit, digits, value } }
}
