//! Illustrates a failure with a chart of the run, and the misses on one key.

mod cause;
pub(crate) mod misses;
pub(crate) mod moments;

use crate::model::system::{SLICE, Slice, System, ratio};
use crate::verdicts::trial::{
    DUPLICATE_QUERIES, Measured, QUERIES, RECOVERY_TIME, RESUME_WITHIN, STALE_AFTER_OUTAGE, STALE_RESPONSES,
    SUCCESS_AFTER_OUTAGE,
};
use design_kit::example::{Draft, FailedRun};
use design_kit::timeline::windows;
use figures::{About, TimeSeries, number};
use sim::Time;

/// The harm to look for among the misses.
#[derive(Clone, Copy, PartialEq)]
pub enum Symptom {
    /// Requests failed.
    Failures,
    /// Responses were too stale.
    Staleness,
    /// Queries were sent while another for the same key was in flight.
    Duplicates,
    /// Failed queries were sent again by `on_error`.
    Retries,
    /// Failed queries were sent again by later misses.
    Repeats,
}

struct Run<'a> {
    failed: &'a FailedRun<'a, Measured>,
    system: &'a System,
    symptom: Symptom,
    /// The period whose requests count against the unmet objective.
    period: (Time, Time),
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let system = &failed.evidence.scenario.system;
    let unmet = failed.unmet;
    let start = if *unmet == RECOVERY_TIME {
        system.measured_period.0 + Time::from_ms_f64(1e3 * failed.limit)
    } else if *unmet == STALE_AFTER_OUTAGE || *unmet == SUCCESS_AFTER_OUTAGE {
        system.fault_start + system.outage + RESUME_WITHIN
    } else {
        system.measured_period.0
    };
    let counts = failed.evidence.totals.span(start, system.end);
    let (symptom, title) = if *unmet == STALE_RESPONSES || *unmet == STALE_AFTER_OUTAGE {
        (Symptom::Staleness, "Too many responses were stale")
    } else if *unmet == DUPLICATE_QUERIES {
        (Symptom::Duplicates, "Too many queries were duplicates")
    } else if *unmet == QUERIES {
        (source_of_queries(counts), "The database got too many queries")
    } else if *unmet == RECOVERY_TIME {
        (Symptom::Failures, "Requests kept failing long after the restart")
    } else {
        (Symptom::Failures, "Too many requests failed")
    };
    let run = Run { failed, system, symptom, period: (start, system.end) };

    let log = misses::read(&run)?;
    let draft = Draft::chart(title, moments::of(&run, &log)?, |about| run.chart(about))
        .cause(|about| cause::chart(&run, &log, about));
    // The worksheet asks what follows a cold restart.
    Some(if system.cold_nodes > 0 { draft.spoiler() } else { draft })
}

fn source_of_queries(counts: Slice) -> Symptom {
    if 4 * counts.retries > counts.queries {
        Symptom::Retries
    } else if 10 * counts.duplicates > counts.queries {
        Symptom::Duplicates
    } else {
        Symptom::Repeats
    }
}

impl Run<'_> {
    /// The counters for the second that starts at this time.
    fn counts(&self, second: Time) -> Slice {
        self.failed.evidence.totals.span(second, second + SLICE)
    }

    /// Places each second's value in the middle of that second.
    fn points(&self, value: &dyn Fn(Time) -> f64) -> Vec<(f64, f64)> {
        let point = |(second, _): (Time, Time)| ((second + SLICE / 2).as_secs(), value(second));
        windows(Time::ZERO, self.system.end, SLICE, SLICE).map(point).collect()
    }

    fn chart(&self, about: About) -> TimeSeries {
        let FailedRun { unmet, limit, .. } = *self.failed;
        let per_100 = |quantity: &str, unit: &str, share: fn(Slice) -> f64| {
            TimeSeries::new(about, quantity, unit).line("", self.points(&|second| 100.0 * share(self.counts(second))))
        };
        let mut chart = match self.symptom {
            // The system has recovered once 99% of requests succeed.
            Symptom::Failures => per_100("requests that failed", "%", |counts| {
                ratio(counts.requests - counts.succeeded, counts.requests)
            })
            .limit("limit", if *unmet == RECOVERY_TIME { 1.0 } else { 100.0 - limit }),
            Symptom::Staleness => per_100("responses over 10 s stale", "%", |counts| {
                ratio(counts.stale, counts.requests)
            })
            .limit("limit", limit),
            _ if *unmet == DUPLICATE_QUERIES => {
                per_100(unmet.name, "%", |counts| ratio(counts.duplicates, counts.queries)).limit("limit", limit)
            }
            _ => per_100(unmet.name, "", |counts| ratio(counts.queries, counts.requests)).limit("limit", limit),
        };

        let System { fault_start, outage, end, cold_nodes, change_rate, .. } = *self.system;
        chart = chart.shade(
            fault_start.as_secs(),
            (fault_start + outage).as_secs(),
            "database outage",
        );
        if change_rate > 0.0 {
            chart = chart.shade(fault_start.as_secs(), end.as_secs(), "hot keys change");
        }
        if cold_nodes > 0 {
            chart = chart.mark(fault_start.as_secs(), format!("{cold_nodes} nodes restart cold"));
        }
        let start = self.period.0;
        if *unmet == RECOVERY_TIME {
            chart.deadline(
                start.as_secs(),
                format!("limit: recover within {}", number(limit, 0, "s")),
            )
        } else if start > fault_start {
            chart.mark(start.as_secs(), "measured from here")
        } else {
            chart
        }
    }
}
