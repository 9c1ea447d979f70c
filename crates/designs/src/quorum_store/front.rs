//! What the lab shows first, and what its runs answer of the worksheet.

use crate::lab::{Answer, ByName, Front, Of, Scene, Seen};

pub(super) static FRONT: Front = Front {
    headline_fact: "stale_chosen",
    headline_text: |_| "of reads are stale",
    chart: "visible",
    side_names: |run| {
        let awaited = |knob| run.at(knob).min(run.at("copies"));
        let [read, write, other_read, other_write] = ["read", "write", "other_read", "other_write"].map(awaited);
        Some([
            format!("A: R = {read}, W = {write}"),
            format!("B: R = {other_read}, W = {other_write}"),
        ])
    },
    summary: |run| {
        if run.value("stale_chosen").is_nan() || run.value("stale_other").is_nan() {
            return "In at least one configuration, too few replicas are reachable for both a write and its read to succeed, so staleness can't be measured.".into();
        }
        format!(
            "The p99.9 write latency is {} with configuration A and {} with configuration B.",
            run.text("write_p999_chosen"),
            run.text("write_p999_other")
        )
    },
    main_knobs: &["read", "write", "other_read", "other_write", "read_after"],
    conditional_knobs: used,
    scenes: &[
        Scene::new("steady state", &[]).formerly("an-ordinary-day"),
        Scene::new("zone outage", &[("lost", "1")]).formerly("a-zone-is-lost"),
        Scene::new("zone recovers", &[("lost", "1"), ("back", "1")]).formerly("a-lost-zone-comes-back"),
        Scene::new("writes miss a zone", &[("cut", "1")]),
        Scene::new("regions instead of zones", &[("far", "75")]).formerly("the-zones-are-regions"),
    ],
    ..Front::DEFAULT
};

fn used(run: &Seen<'_>) -> Vec<(&'static str, bool)> {
    let lost = run.at("lost") > 0.0;
    vec![("back", lost), ("read_after", !(lost && run.at("back") > 0.0))]
}

/// What the worksheet asks of pairs of a write and a read.
pub(super) static ANSWERS: [Answer; 4] = [
    Answer::fact("stale_11", &[], "stale_chosen"),
    Answer::fact("write_22", &[], "write_p999_other"),
    Answer::fact(
        "failed_seen",
        &[("cut", "2"), ("read", "2"), ("write", "2")],
        "found_failed_chosen",
    ),
    Answer {
        key: "messages_a_second",
        knobs: &[],
        source: Of::Derived {
            label: "Messages per second",
            unit: "messages/s",
            digits: 0,
            value: |run| run.value("messages_other") * 4_000.0,
        },
    },
];
