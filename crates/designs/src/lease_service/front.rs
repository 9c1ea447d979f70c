//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Of, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 5] = [
    "trust",
    "clock check",
    "fencing token",
    "clock and token",
    "clock, token first",
];

const CUT: &[(&str, &str)] = &[("fault", "cut"), ("lasts", "40"), ("tail", "no")];
const CRASH: &[(&str, &str)] = &[("fault", "crash")];
const AWAY: &[(&str, &str)] = &[("fault", "away"), ("lasts", "30"), ("tail", "no")];
const LONG: &[(&str, &str)] = &[("lasts", "40"), ("tail", "no")];

/// What the worksheet asks of the lab.
pub(super) static ANSWERS: [Answer; 5] = [
    Answer::fact("orders", CUT, "orders_other"),
    Answer::fact("crash", CRASH, "idle_chosen"),
    Answer::fact("away", AWAY, "idle_chosen"),
    Answer::fact("looked", LONG, "spoilt_chosen"),
    Answer {
        key: "numbered",
        knobs: &[],
        source: Of::Derived {
            label: "Pauses per corrupted list, with a fencing token",
            unit: "",
            digits: 0,
            value: |run| 100.0 / run.value("spoilt_other"),
        },
    },
];

pub(super) static FRONT: Front = Front {
    headline_fact: "spoilt_chosen",
    headline_text: |_| "of incidents corrupt the list",
    chart: "first",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["term", "prepares"],
    conditional_knobs: |run| {
        let (pauses, dies) = (run.at("fault") == 0.0, run.at("fault") == 3.0);
        let looks = run.any(&["rule", "against"], &[1.0, 3.0, 4.0]);
        vec![
            ("gives_up", looks),
            ("clock_stops", pauses),
            ("delay", pauses),
            ("lasts", !dies),
            ("tail", !dies),
        ]
    },
    scenes: &[
        Scene::new("pauses of all lengths", &[]),
        Scene::new("40 s pause", LONG).formerly("paused-for-40-seconds"),
        Scene::new("40 s partition", CUT).formerly("cut-off-for-40-seconds"),
        Scene::new("holder crash", CRASH).formerly("the-holder-dies"),
        Scene::new("30 s lock service outage", AWAY).formerly("no-lock-service-for-30-seconds"),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    format!(
        "With “{}”, an incident averages {} of downtime and {} orders sent without the lease, compared with {} and {} orders for “{}”.",
        RULE_NAMES[run.at("rule") as usize],
        run.text("idle_chosen"),
        run.text("orders_chosen"),
        run.text("idle_other"),
        run.text("orders_other"),
        RULE_NAMES[run.at("against") as usize]
    )
}
