//! The objectives that tests can set limits on.

use super::{Evidence, Measured, Run};
use crate::model::system::{HORIZON, in_hours, run_with_slow_dns};
use design_kit::Axis;
use design_kit::example::duration;
use design_kit::format::{counted, grouped};
use design_kit::trial::{Metric, Objective};
use judge::{Bound, at_most};
use sim::{Time, secs};

fn time(e: &Evidence, measure: fn(&Run) -> Option<Time>) -> Time {
    e.run.as_ref().and_then(measure).unwrap_or(Time::MAX)
}

/// The model's writes are flows, so their totals have fractions.
fn whole(e: &Evidence, measure: fn(&Run) -> f64) -> u64 {
    e.run.as_ref().map_or(0.0, measure).round() as u64
}

/// Repeats the run with slow DNS.
fn failed_with_slow_dns(e: &Evidence) -> f64 {
    let (Some(run), Some(runbook)) = (&e.run, &e.runbook) else {
        return 0.0;
    };
    let outcome = run_with_slow_dns(&run.system, runbook.clone().into());
    outcome.latest().failed.round()
}

fn format_time(value: Time, _limit: Time) -> String {
    if value == Time::MAX {
        "never".into()
    } else {
        duration(value)
    }
}

pub(crate) static CUTOVER_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "cutover_time",
        axis: Axis::Cost,
        name: "time to cutover",
        success_share: false,
        ask: "what must be true before every server can use the new database, and which step makes it true?",
    },
    measure: |e| time(e, Run::cutover_time),
    to_number: in_hours,
    unit: "h",
    format: format_time,
    phrase: "to complete the cutover",
};

pub(crate) static MISSING: Metric<Measured, u64> = Metric {
    objective: Objective {
        key: "missing_writes",
        axis: Axis::Failure,
        name: "missing writes",
        success_share: false,
        ask: "which step was meant to carry these writes to the other database, and what must wait until it has?",
    },
    measure: |e| whole(e, |run| run.peak_missing()),
    to_number: |value| value as f64,
    unit: "",
    format: |value, _| counted(value, "write"),
    phrase: "went missing",
};

pub(crate) static ROLLBACK_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "rollback_time",
        axis: Axis::Failure,
        name: "rollback time",
        success_share: false,
        ask: "what state does the cutover leave behind, and what must change before every server can write to the old database?",
    },
    measure: |e| time(e, |run| run.rollback_time()),
    to_number: Time::as_secs,
    unit: "s",
    format: format_time,
    phrase: "to complete the rollback",
};

pub(crate) static FAILED: Metric<Measured, u64> = Metric {
    objective: Objective {
        key: "failed_writes",
        axis: Axis::Performance,
        name: "failed writes",
        success_share: false,
        ask: "after each step, where does a server send its writes, and for how long have they been rejected?",
    },
    measure: |e| whole(e, |run| run.latest().failed),
    to_number: |value| value as f64,
    unit: "",
    format: |value, _| counted(value, "write"),
    phrase: "failed",
};

static SLOW_DNS_FAILURES: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "slow_dns_failures",
        axis: Axis::Performance,
        name: "failed writes if DNS is slow",
        success_share: false,
        ask: "where does a server connect if it still has the old address?",
    },
    measure: failed_with_slow_dns,
    to_number: |value| value,
    unit: "",
    format: |value, _| counted(value as u64, "write"),
    phrase: "would fail with slow DNS",
};

pub(crate) static PAUSE: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "total_pause",
        axis: Axis::Performance,
        name: "total pause",
        success_share: false,
        ask: "how many pauses were there, and which of that waiting could happen while clients are writing?",
    },
    measure: |e| secs(whole(e, |run| run.latest().paused)),
    to_number: Time::as_secs,
    unit: "s",
    format: format_time,
    phrase: "of pause in total",
};

pub(crate) static SWITCH_TIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "switch_time",
        axis: Axis::Performance,
        name: "switch time",
        success_share: false,
        ask: "between the first block or DNS change and the last server's move, what does your runbook wait for?",
    },
    measure: |e| time(e, Run::switch_time),
    to_number: Time::as_secs,
    unit: "s",
    format: format_time,
    phrase: "to switch every server",
};

pub(crate) static COST: Metric<Measured, u64> = Metric {
    objective: Objective {
        key: "cost",
        axis: Axis::Cost,
        name: "migration cost",
        success_share: false,
        ask: "for how many hours do both databases exist, and what is each of those hours for?",
    },
    measure: |e| whole(e, |run| run.latest().cost),
    to_number: |value| value as f64,
    unit: "$",
    format: |value, _| format!("${}", grouped(value)),
    phrase: "spent",
};

design_kit::define_trial! {
    /// A runbook that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The time from the order until the rollback has finished and every server writes to the old database.
    fn rollback_time(Bound<Time>) = ROLLBACK_TIME;

    /// The writes that ran out of retries or were aborted.
    fn failed_writes(Bound<u64>) = FAILED;

    /// For how long writes are rejected, over all attempts. A second in which half are rejected counts as half.
    fn total_pause(Bound<Time>) = PAUSE;

    /// The time from the first `Block(Source)` or `PointDns(Target)` until every server writes to the new database.
    fn switch_time(Bound<Time>) = SWITCH_TIME;

    /// The dollars spent on the second database and any proxy.
    fn cost(Bound<u64>) = COST;
}

impl Trial {
    /// Within ten days, the rows must be copied, and every server must then write to the new database.
    pub fn completes_cutover(self) -> Self {
        Self(self.0.require(&CUTOVER_TIME, at_most(HORIZON)))
    }

    /// A database must have every acknowledged write whenever it takes writes from clients.
    pub fn no_missing_writes(self) -> Self {
        Self(self.0.require(&MISSING, at_most(0)))
    }

    /// Adds the writes that would fail with slow DNS to the scorecard. They have no limit, because the task's DNS is
    /// fast.
    pub fn measure_slow_dns(self) -> Self {
        Self(self.0.record_cost(&SLOW_DNS_FAILURES))
    }
}
