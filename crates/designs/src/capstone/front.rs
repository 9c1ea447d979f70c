//! What the lab shows first, and what of it the worksheet asks.

use crate::lab::{Answer, ByName, Front, Scene};

pub(super) static FRONT: Front = Front {
    headline_fact: "acknowledged_a",
    headline_text: |_| "of scans are acknowledged",
    chart: "acknowledged",
    side_names: |_| Some(["proposal A".into(), "proposal B".into()]),
    summary: |run| {
        format!(
            "The read success rate is {} for A and {} for B; the monthly bill is ${} for A and ${} for B.",
            run.text("answered_a"),
            run.text("answered_b"),
            run.text("month_a"),
            run.text("month_b")
        )
    },
    main_knobs: &["load", "partitions", "cache_copies"],
    conditional_knobs: |run| vec![("login", run.at("fault") == 5.0)],
    scenes: &[
        Scene::new("steady state", &[("fault", "none")]).formerly("all-is-well"),
        Scene::new("zone outage", &[])
            .formerly("a-zone-is-down")
            .approximating(&[("p99_a", "p99_a")]),
        Scene::new("region outage", &[("fault", "region away")]).formerly("a-region-is-down"),
        Scene::new("network partition", &[("fault", "regions cut"), ("seconds", "60")])
            .formerly("the-regions-are-cut-off"),
        Scene::new("cold caches", &[("fault", "caches empty")]).formerly("the-caches-are-empty"),
    ],
    ..Front::DEFAULT
};

/// Ten minutes in which a zone stays away nearly to the end.
const ZONE: &[(&str, &str)] = &[("seconds", "400")];

/// What the worksheet asks of a run.
pub(super) static ANSWERS: [Answer; 3] = [
    Answer::fact("p99_a", ZONE, "p99_a"),
    Answer::fact("unanswered_a", ZONE, "unanswered_a"),
    Answer::fact("old_b", &[("fault", "3"), ("seconds", "60")], "old_b"),
];
