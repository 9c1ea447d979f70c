//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use design_kit::lab::{AnswerSource, LabScenario, Overview, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
    headline_fact: "p99_files",
    headline_text: |_| "p99 read latency (from 10 s to 30 s into the run)",
    chart: "over_time",
    summary: |run| {
        format!(
            "A read averages {} disk operations with files and {} with needles, so disk utilisation is {} with files \
             and {} with needles.",
            run.text("per_read_files"),
            run.text("per_read_needles"),
            run.text("busy_files"),
            run.text("busy_needles")
        )
    },
    main_knobs: &[knobs::MACHINES.name, knobs::MEMORY.name],
    scenarios: &[
        LabScenario::new("daily peak", &[("fall", "0")]),
        LabScenario::new("hit rate drops", &[]),
        LabScenario::new("one machine down", &[("fall", "0"), ("machines_lost", "1")]),
        LabScenario::new("bad hour", &[("machines_lost", "1")]),
        LabScenario::new("twice as many images", &[("images", "900")]),
    ],
    ..Overview::DEFAULT
};

pub(crate) static ANSWERS: [WorksheetAnswer; 5] = [
    WorksheetAnswer::fact("p99_needles", &[], "p99_before_needles"),
    WorksheetAnswer::fact("growth", &[], "growth"),
    WorksheetAnswer {
        key: "three_gone",
        knobs: &[("fall", "0"), ("machines_lost", "3")],
        source: AnswerSource::Derived {
            label: "Unreadable photos (1 in N)",
            unit: "",
            digits: 0,
            value: |run| 1.0 / (1.0 - run.value("readable_needles") / 100.0),
        },
    },
    WorksheetAnswer::fact("slow_after", &[], "slow_after_files"),
    WorksheetAnswer {
        key: "p99_ratio",
        knobs: &[],
        source: AnswerSource::Derived {
            label: "Ratio of p99 read latencies at the daily peak, files to needles",
            unit: "×",
            digits: 1,
            value: |run| run.value("p99_before_files") / run.value("p99_before_needles"),
        },
    },
];
