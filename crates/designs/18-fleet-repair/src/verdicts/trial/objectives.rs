//! The objectives that tests can set limits on. All are means over the runs, unless a run never recovers.

use super::{Measured, Run};
use crate::model::system::in_minutes;
use design_kit::Axis;
use design_kit::trial::{Metric, Objective};
use figures::number;
use judge::{Bound, at_most};
use sim::Time;

/// Stands for zero. One shard in one run is far above it, even with the tolerance for noise.
const NO_SHARDS: f64 = 0.01;

/// Formats a whole number, with a decimal place if it would otherwise look equal to its limit.
fn near_limit(value: f64, limit: f64, unit: &str) -> String {
    number(value, usize::from(value != limit && (value - limit).abs() < 1.0), unit)
}

/// Keeps a decimal place in a small mean, so that a rare loss doesn't look like none.
fn format_shards(mean: f64) -> String {
    let decimals = usize::from(mean > NO_SHARDS && mean < 10.0);
    format!("{mean:.decimals$} shards")
}

pub(crate) static LOST_SHARDS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "lost_shards",
        axis: Axis::Failure,
        name: "lost shards",
        success_share: false,
        ask: "where were the shard's other replicas when its last disk was erased?",
    },
    measure: |e| e.mean(|run| run.outcome.latest().lost),
    to_number: |value| value,
    unit: "",
    format: |value, _| format_shards(value),
    phrase: "lost on average",
};

pub(crate) static RECOVERY_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "recovery_time",
        axis: Axis::Failure,
        name: "recovery time",
        success_share: false,
        ask: "what was the last node waiting for, at each step between its fault and its recovery?",
    },
    // A run that never recovers has no time to average.
    measure: |e| {
        let total: Option<Time> = e.runs.iter().map(|run| run.outcome.recovery).sum();
        total.map_or(Time::MAX, |total| total / e.runs.len().max(1) as u64)
    },
    to_number: in_minutes,
    unit: "min",
    format: |value, limit| match value {
        Time::MAX => "longer than the run".into(),
        _ => near_limit(in_minutes(value), in_minutes(limit), "min"),
    },
    phrase: "to recover on average",
};

pub(crate) static PEAK_DOWN: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "peak_down",
        axis: Axis::Performance,
        name: "peak nodes down",
        success_share: false,
        ask: "how many nodes can the fleet spare, and how many does your policy put at risk?",
    },
    measure: |e| e.mean(|run| run.outcome.peak_down()),
    to_number: |value| value,
    unit: "",
    format: |value, limit| near_limit(value, limit, ""),
    phrase: "nodes were down at once",
};

pub(crate) static DOWNTIME: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "downtime",
        axis: Axis::Performance,
        name: "downtime",
        success_share: false,
        ask: "did the nodes spend that time waiting for a repair, or being repaired?",
    },
    measure: |e| e.mean(|run| run.outcome.downtime()),
    to_number: |value| value,
    unit: "node-hours",
    format: |value, limit| near_limit(value, limit, "node-hours"),
    phrase: "of downtime",
};

pub(crate) static REPLACEMENTS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "replacements",
        axis: Axis::Cost,
        name: "replacements",
        success_share: false,
        ask: "which of these nodes needed new hardware?",
    },
    measure: |e| e.mean(Run::replacements),
    to_number: |value| value,
    unit: "",
    format: |value, limit| near_limit(value, limit, ""),
    phrase: "replacements on average",
};

pub(crate) static REPAIRS: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "repairs",
        axis: Axis::Cost,
        name: "repairs",
        success_share: false,
        ask: "which of these repairs made a difference?",
    },
    measure: |e| e.mean(Run::repairs),
    to_number: |value| value,
    unit: "",
    format: |value, limit| near_limit(value, limit, ""),
    phrase: "repairs on average",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The mean time until every node that the incident struck has passed a check. Every run must get that far.
    fn recovery_time(Bound<Time>) = RECOVERY_TIME;

    /// The most nodes that are not serving at once.
    fn peak_down(Bound<f64>) = PEAK_DOWN;

    /// The total time for which nodes are not serving, in node-hours.
    fn downtime(Bound<f64>) = DOWNTIME;

    /// The number of replacements started.
    fn replacements(Bound<f64>) = REPLACEMENTS;

    /// The number of reboots and replacements started.
    fn repairs(Bound<f64>) = REPAIRS;
}

impl Trial {
    /// No shard may lose all its replicas, in any run.
    pub fn no_lost_shards(self) -> Self {
        Self(self.0.require(&LOST_SHARDS, at_most(NO_SHARDS)))
    }
}
