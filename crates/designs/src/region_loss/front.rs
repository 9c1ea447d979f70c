//! What the lab shows first, and what the worksheet asks of its runs.

use crate::lab::{Answer, ByName, Front, Scene, Seen};

/// What a reader chooses from, and what the figures call them.
pub(super) const RULE_NAMES: [&str; 4] = ["wait", "all at once", "machines first", "by headroom"];

const STUCK: &[(&str, &str)] = &[("usual", "80"), ("stops_for", "30")];
const SHORT: &[(&str, &str)] = &[("stops_for", "12")];

/// What the worksheet asks of the lab.
pub(super) static ANSWERS: [Answer; 5] = [
    Answer::fact("most", &[], "most_other"),
    Answer::fact("time", &[("usual", "55")], "time_other"),
    Answer::fact("at_once", &[], "lost_chosen"),
    Answer::fact("moved", STUCK, "moved_other"),
    Answer::fact("launches", SHORT, "launches_other"),
];

pub(super) static FRONT: Front = Front {
    headline_fact: "lost_chosen",
    headline_text: |_| "of service lost, averaged over all users",
    chart: "served",
    summary: how,
    policy_knobs: &["rule", "against"],
    main_knobs: &["usual", "stops_for"],
    conditional_knobs: |run| {
        let stops = run.at("stops_for") > 0.0;
        vec![
            ("stops", stops),
            ("spare_key", stops),
            ("step", run.any(&["rule", "against"], &[3.0])),
        ]
    },
    scenes: &[
        Scene::new("normal headroom", &[]).formerly("two-thirds-busy"),
        Scene::new("high headroom", &[("usual", "45")]).formerly("less-than-half-busy"),
        Scene::new("short control plane outage", SHORT).formerly("a-shared-service-stops"),
        Scene::new("low headroom and long outage", STUCK).formerly("busier-and-a-longer-stop"),
    ],
    ..Front::DEFAULT
};

fn how(run: &Seen<'_>) -> String {
    let [chosen, other] = ["rule", "against"].map(|key| RULE_NAMES[run.at(key) as usize]);
    format!(
        "Users in the healthy regions have {} of downtime with “{chosen}”, and {} with “{other}”.",
        run.text("harmed_chosen"),
        run.text("harmed_other")
    )
}
