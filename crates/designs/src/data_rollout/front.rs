//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Of, Scene, Seen};

/// The plans' names in figures and controls.
pub(super) const PLAN_NAMES: [&str; 4] = ["all at once", "short canary", "timed stages", "read-gated stages"];

/// What the worksheet asks of one run of the lab.
pub(super) static ANSWERS: [Answer; 5] = [
    Answer::fact("leak_harm", &[], "harm_chosen"),
    Answer::fact(
        "back_in_step",
        &[("plan", "all-at-once"), ("fault", "crash"), ("run_lasts", "12")],
        "recovery_chosen",
    ),
    Answer::fact(
        "back_in_time",
        &[
            ("plan", "all-at-once"),
            ("fault", "crash"),
            ("run_lasts", "12"),
            ("jitter", "10"),
        ],
        "recovery_chosen",
    ),
    Answer::fact(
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
    Answer {
        key: "mean_wait",
        knobs: &[("fault", "none"), ("run_lasts", "24")],
        source: Of::Derived {
            label: "Mean time that a machine waits for a good change",
            unit: "h",
            digits: 1,
            // Until the change is everywhere, what is not exposed waits; after that nothing does.
            value: |run| run.at("run_lasts") - run.value("exposure_other"),
        },
    },
];

pub(super) static FRONT: Front = Front {
    headline_fact: "reach_chosen",
    headline_text: |_| "of the fleet received the change",
    chart: "exposed",
    summary: how,
    policy_knobs: &["plan", "against"],
    main_knobs: &["bake", "shows_after"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("good change", &[("fault", "none")]).formerly("a-good-change"),
        Scene::new("slow leak", &[]).formerly("it-breaks-machines-after-hours"),
        Scene::new("immediate crash", &[("fault", "crash")]).formerly("it-crashes-machines-at-once"),
        Scene::new("regional fault", &[("fault", "region")]).formerly("one-region-fails"),
        Scene::new("dormant rows", &[("fault", "crash"), ("read_from", "30")]).formerly("its-rows-are-read-late"),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let [plan, against] = ["plan", "against"].map(|key| PLAN_NAMES[run.at(key) as usize]);
    if run.at("fault") == 0.0 {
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

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    let plan = |at: &[f64]| run.any(&["plan", "against"], at);
    let fault = |at: &[f64]| run.any(&["fault"], at);
    vec![
        ("bake", plan(&[2.0, 3.0])),
        ("first", plan(&[1.0, 2.0, 3.0])),
        ("second", plan(&[2.0, 3.0])),
        ("third", plan(&[2.0, 3.0])),
        ("margin", plan(&[1.0, 2.0, 3.0])),
        ("shows_after", fault(&[2.0, 4.0])),
        ("fails", fault(&[2.0, 4.0])),
        ("region", fault(&[4.0])),
    ]
}
