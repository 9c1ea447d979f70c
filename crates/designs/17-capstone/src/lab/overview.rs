//! What the lab shows first, and which of its runs answer the worksheet.

use crate::lab::knobs;
use crate::model::sizing::Fault;
use design_kit::lab::{LabScenario, Overview, WorksheetAnswer};

pub(crate) static OVERVIEW: Overview = Overview {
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
    main_knobs: &[knobs::LOAD.name, knobs::PARTITIONS.name, knobs::CACHE_REPLICAS.name],
    conditional_knobs: |run| vec![(knobs::LOGIN_SHARE.name, run.knobs.get(&knobs::FAULT) == Fault::Login)],
    scenarios: &[
        LabScenario::new("steady state", &[("fault", "none")]),
        LabScenario::new("zone outage", &[]).approximating(&[("p99_a", "p99_a")]),
        LabScenario::new("region outage", &[("fault", "region")]),
        LabScenario::new("network partition", &[("fault", "partition"), ("seconds", "60")]),
        LabScenario::new("cold caches", &[("fault", "cold-caches")]),
    ],
    ..Overview::DEFAULT
};

/// A zone outage that lasts for most of the run.
const LONG_ZONE_OUTAGE: &[(&str, &str)] = &[("seconds", "400")];

pub(crate) static ANSWERS: [WorksheetAnswer; 3] = [
    WorksheetAnswer::fact("p99_a", LONG_ZONE_OUTAGE, "p99_a"),
    WorksheetAnswer::fact("unanswered_a", LONG_ZONE_OUTAGE, "unanswered_a"),
    WorksheetAnswer::fact("old_b", &[("fault", "partition"), ("seconds", "60")], "old_b"),
];
