//! Illustrates a failure with a chart of the run, and the decisions about one leaf request.

pub(crate) mod moments;

use crate::model::policy::{Action, Observation};
use crate::model::system::journal::{Entry, Response, Step};
use crate::model::system::{Cell, Storm};
use crate::verdicts::trial::{COMPLETE_RESPONSES, EXTRA_REQUESTS, Measured, measured, measured_phase};
use design_kit::example::{Draft, FailedRun};
use design_kit::timeline::windows;
use figures::{About, TimeSeries};
use sim::parts::{ratio, slice_at};
use sim::{Latencies, Time, ms, secs};

/// The period that each point of the chart covers.
const POINT: Time = ms(500);

/// What the unmet objective says went wrong.
#[derive(Clone, Copy, PartialEq)]
enum Symptom {
    ExtraRequests,
    Latency,
    PartialResponses,
}

/// A summary of the journal.
#[derive(Default)]
struct Log {
    responses: Vec<Response>,
    /// The hedged requests sent in each [`POINT`].
    hedges: Vec<u64>,
    last_hedge: Option<Time>,
    /// The first call since then that returned `Wait`.
    next_wait: Option<(Time, Observation)>,
}

struct Run<'a> {
    failed: &'a FailedRun<'a, Measured>,
    cell: Cell,
    /// The measured period.
    period: (Time, Time),
    symptom: Symptom,
    log: Log,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let cell = failed.evidence.scenario.system.cell_for(failed.seed);
    let phase = measured_phase(&cell, &failed.evidence.phases);
    let (symptom, title) = match failed.unmet {
        unmet if *unmet == EXTRA_REQUESTS => (Symptom::ExtraRequests, "Too many requests were hedged"),
        unmet if *unmet == COMPLETE_RESPONSES => (Symptom::PartialResponses, "Too many responses were partial"),
        _ => (Symptom::Latency, "Too many queries were slow"),
    };
    let log = failed.fold(|log: &mut Log, at, entry: &Entry| match entry {
        Entry::Finished(response) => log.responses.push(*response),
        Entry::Request { step: Step::Decided { action: Action::Hedge, .. }, .. } => {
            *slice_at(&mut log.hedges, POINT, at) += 1;
            log.last_hedge = Some(at);
            log.next_wait = None;
        }
        Entry::Request { step: Step::Decided { action: Action::Wait, observation, .. }, .. } => {
            log.next_wait.get_or_insert((at, *observation));
        }
        Entry::Request { .. } => {}
    })?;
    let run = Run { failed, period: (cell.phases[phase - 1], cell.phases[phase]), cell, symptom, log };

    let draft = Draft::chart(title, moments::of(&run, &run.victim()?)?, |about| run.chart(about));
    // The worksheet asks about the 5× storm and the machine that is down.
    let is_in_worksheet = run.cell.machine_down || run.cell.storm.is_some_and(|storm| storm.factor == 5.0);
    Some(if is_in_worksheet { draft.spoiler() } else { draft })
}

impl Run<'_> {
    /// The responses to the queries that arrived in a period.
    fn responses(&self, (from, to): (Time, Time)) -> impl Iterator<Item = &Response> {
        self.log
            .responses
            .iter()
            .filter(move |response| (from..to).contains(&response.began))
    }

    /// The hedged requests sent in the [`POINT`] that contains this time.
    fn hedges_at(&self, at: Time) -> u64 {
        self.log
            .hedges
            .get((at.as_ns() / POINT.as_ns()) as usize)
            .copied()
            .unwrap_or(0)
    }

    /// A query that is typical of the failure.
    fn victim(&self) -> Option<Response> {
        let totals = measured(self.failed.evidence);
        let (from, to) = self.period;
        let responses = self.responses(self.period).copied();
        match self.symptom {
            Symptom::ExtraRequests => {
                let usual = totals.extra().min(1.0) * f64::from(self.cell.leaves);
                // By the end of the period with the most hedged requests, the policy's inputs show them.
                let points = windows(Time::ZERO, to, POINT, POINT).filter(|(_, end)| *end > from);
                let (_, peak) = points.max_by_key(|(start, _)| self.hedges_at(*start))?;
                responses
                    .filter(|response| response.hedges as f64 >= usual.floor())
                    .min_by_key(|response| distance(response.began, peak))
            }
            Symptom::Latency => {
                // In a run's first second, the policy's counters are still filling up.
                let responses = responses.filter(|response| response.began >= secs(1));
                slow_query(
                    responses,
                    Time::from_ms_f64(self.failed.limit),
                    totals.latencies.quantile(0.99),
                )
            }
            Symptom::PartialResponses => responses
                .filter(|response| !response.is_complete)
                .min_by_key(|response| distance(response.began, from + (to - from) / 2)),
        }
    }

    fn chart(&self, about: About) -> TimeSeries {
        let measure = |(from, to): (Time, Time)| {
            let responses = || self.responses((from, to));
            let queries = responses().count() as u64;
            let value = match self.symptom {
                Symptom::ExtraRequests => 100.0 * ratio(self.hedges_at(from), queries * u64::from(self.cell.leaves)),
                Symptom::Latency => {
                    let mut latencies = Latencies::new();
                    responses().for_each(|response| latencies.record(response.latency));
                    latencies.quantile(0.99).as_ms()
                }
                Symptom::PartialResponses => {
                    100.0
                        * ratio(
                            responses().filter(|response| response.is_complete).count() as u64,
                            queries,
                        )
                }
            };
            ((from + POINT / 2).as_secs(), value)
        };
        let end = self.cell.phases.last().copied().unwrap_or_default();
        let unit = if self.symptom == Symptom::Latency { "ms" } else { "%" };
        let chart = TimeSeries::new(about, self.failed.unmet.name, unit)
            .line("", windows(Time::ZERO, end, POINT, POINT).map(measure))
            .limit("limit", self.failed.limit);
        let Some(slowdown) = self.slowdown() else {
            return chart;
        };
        let name = format!("every leaf {}× slower", slowdown.factor);
        let chart = chart.shade(
            slowdown.from.as_secs(),
            (slowdown.from + slowdown.lasting).as_secs(),
            name,
        );
        if slowdown.from == self.period.0 {
            chart
        } else {
            chart.mark(self.period.0.as_secs(), "measured from here")
        }
    }

    /// The storm, or the measured step of a worsening slowdown.
    fn slowdown(&self) -> Option<&Storm> {
        let step = self.cell.ramp.iter().find(|step| step.from == self.period.0);
        self.cell.storm.as_ref().or(step)
    }
}

/// The query over the limit whose latency is nearest to `p99`, unless both replicas of one of its shards were slow.
pub fn slow_query(responses: impl Iterator<Item = Response>, limit: Time, p99: Time) -> Option<Response> {
    responses
        .filter(|response| response.latency > limit && response.least_work <= limit / 2)
        .min_by_key(|response| distance(response.latency, p99))
}

fn distance(a: Time, b: Time) -> Time {
    a.max(b) - a.min(b)
}
