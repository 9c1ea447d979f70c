//! What the lab shows first, and what of it the worksheet asks.

use crate::lab::{Answer, Front, Of, Scene};

pub(super) static FRONT: Front = Front {
    headline_fact: "p99_files",
    headline_text: |_| "p99 read latency (from 10 s to 30 s into the run)",
    chart: "over_time",
    summary: |run| {
        format!(
            "A read averages {} disk operations with files and {} with needles, so disk utilisation is {} with files and {} with needles.",
            run.text("per_read_files"),
            run.text("per_read_needles"),
            run.text("busy_files"),
            run.text("busy_needles")
        )
    },
    main_knobs: &["machines", "memory"],
    scenes: &[
        Scene::new("daily peak", &[("fall", "0")]).formerly("an-ordinary-hour"),
        Scene::new("hit rate drops", &[]).formerly("the-cache-misses-more"),
        Scene::new("one machine down", &[("fall", "0"), ("machines_lost", "1")]).formerly("a-machine-is-gone"),
        Scene::new("bad hour", &[("machines_lost", "1")]).formerly("both-at-once"),
        Scene::new("twice as many images", &[("images", "900")]).formerly("twice-the-images"),
    ],
    ..Front::DEFAULT
};

/// What the worksheet asks of a run.
pub(super) static ANSWERS: [Answer; 5] = [
    Answer::fact("p99_needles", &[], "p99_before_needles"),
    Answer::fact("growth", &[], "growth"),
    Answer {
        key: "three_gone",
        knobs: &[("fall", "0"), ("machines_lost", "3")],
        source: Of::Derived {
            label: "Unreadable photos (1 in N)",
            unit: "",
            digits: 0,
            value: |run| 1.0 / (1.0 - run.value("readable_needles") / 100.0),
        },
    },
    Answer::fact("slow_after", &[], "slow_after_files"),
    Answer {
        key: "p99_ratio",
        knobs: &[],
        source: Of::Derived {
            label: "Ratio of p99 read latencies at the daily peak, files to needles",
            unit: "×",
            digits: 1,
            value: |run| run.value("p99_before_files") / run.value("p99_before_needles"),
        },
    },
];
