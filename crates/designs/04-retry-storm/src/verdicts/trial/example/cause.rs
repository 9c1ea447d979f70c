//! Decides what harmed the example's request, and charts that over the whole run.

use super::chart::points;
use super::requests::{Decisions, Request, Requests};
use super::{Run, Symptom};
use crate::model::system::SLICE;
use figures::{About, TimeSeries};
use sim::Time;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Cause {
    /// It met a long queue at the dependency.
    Queue,
    /// It spent too long between attempts.
    Backoff,
    /// The policy retried, gave up or rejected too often.
    Decisions,
}

impl Cause {
    pub(super) fn of(run: &Run<'_>, request: &Request) -> Cause {
        let is_late = request.is_open() || request.latency().is_some();
        match run.symptom {
            Symptom::Amplification | Symptom::Retries | Symptom::Rejections => Cause::Decisions,
            _ if run.is_backlogged(request.queued) => Cause::Queue,
            _ if is_late && request.backoff() >= run.system.timeout => Cause::Backoff,
            _ => Cause::Decisions,
        }
    }

    pub(super) fn chart(self, run: &Run<'_>, requests: &Requests, about: About) -> TimeSeries {
        match self {
            Cause::Queue => {
                let work = |(_, to)| run.work(requests.queued_before(to)).as_secs();
                TimeSeries::new(about, "work queued at the dependency", "s")
                    .line("", points(run, SLICE, work))
                    .limit("timeout", run.system.timeout.as_secs())
            }
            Cause::Backoff => {
                // A period without retries gives NaN, which the chart leaves out.
                let mean = |period| {
                    let decisions = requests.decisions(period);
                    decisions.backoff_seconds / decisions.retries as f64
                };
                TimeSeries::new(about, "your policy's mean wait before a retry", "s").line("", points(run, SLICE, mean))
            }
            Cause::Decisions => {
                let mut chart = TimeSeries::new(about, "your policy's decisions", "per s");
                for (name, count) in Decisions::KINDS {
                    let rate = |(from, to): (Time, Time)| {
                        count(&requests.decisions((from, to))) as f64 / (to - from).as_secs()
                    };
                    let points = points(run, SLICE, rate);
                    // A lack of retries can itself be the cause.
                    if name == "Retry" || points.iter().any(|(_, rate)| *rate > 0.0) {
                        chart = chart.line(name, points);
                    }
                }
                chart
            }
        }
    }
}
