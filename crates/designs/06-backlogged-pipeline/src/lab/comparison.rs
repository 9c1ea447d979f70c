//! Presents two policies on the same messages, for the lab and for replays.

use crate::model::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison, timeline};
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

/// Two policies, run on the same messages.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
    system: System,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.sides.each_ref().map(|side| side.run.now()), self.system.end)
    }

    fn view(&self) -> View {
        let totals = &self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summary(totals);
        let on_time = About::new(
            "lab-06-in-time",
            "Notifications delivered on time under each policy, by the minute they were enqueued",
            &summary,
        );
        let waiting = About::new(
            "lab-06-waiting",
            "Queue length over time under each policy",
            "The backlog drains at the workers' capacity minus the arrival rate.",
        );
        let (first, last) = self.system.counted_minutes();
        View {
            charts: vec![
                Chart::new(
                    "in_time",
                    "Of the notifications enqueued in each minute, the percentage sent before they expired.",
                    self.over_time(on_time, ("notifications on time", "%"), totals, |s| {
                        100.0 * ratio(s.on_time, s.notifications)
                    })
                    .mark(first as f64, "count starts")
                    .mark(last as f64, "count ends")
                    .range(0.0, 110.0),
                ),
                Chart::new(
                    "waiting",
                    "The number of messages in the queue, including expired messages.",
                    self.over_time(waiting, ("queue length", ""), totals, |s| s.queue_length as f64),
                ),
            ],
            summary,
            facts: self.facts(totals),
            table: self.table(totals),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals)).lead_with("waiting")
    }
}

fn minutes(time: Time) -> f64 {
    time.as_secs() / 60.0
}

/// The percentage of invoices sent within 2 hours. It is 100% if there are no invoices.
fn invoices_within_slo(s: &Slice) -> f64 {
    100.0 * (1.0 - ratio(s.invoices - s.invoices_within_slo, s.invoices))
}

/// The number of decimal places to print for a time in seconds.
fn digits(time: Time) -> usize {
    usize::from(time < secs(60))
}

impl Pair {
    pub(crate) fn new(sides: [Side<SystemRun>; 2], system: System) -> Pair {
        Pair { sides, system }
    }

    /// The last whole minute that both runs have completed.
    fn completed_until(&self) -> Time {
        let now = self.sides.each_ref().map(|side| side.run.now());
        timeline::completed_until(now, SLICE, self.system.end)
    }

    /// The part of the measurement period that has been simulated.
    fn judged(&self) -> (Time, Time) {
        let (from, to) = self.system.measured_period;
        (from, to.min(self.completed_until()).max(from))
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let (from, to) = self.judged();
        if to == from {
            return "The measurement window has not started yet.".into();
        }
        join_summaries(self.summaries(totals))
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        let (from, to) = self.judged();
        [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let all = t.span(from, to);
            let on_time = number(100.0 * ratio(all.on_time, all.notifications), 0, "%");
            let invoices = number(invoices_within_slo(&all), 0, "%");
            format!(
                "With “{name}”, {on_time} of notifications were on time, and {invoices} of invoices were sent within \
                 2 hours."
            )
        })
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let ((from, to), until) = (self.judged(), self.completed_until());
        let recovered_at = (self.system.fault_start + self.system.outage).min(until);
        for (i, t) in totals.iter().enumerate() {
            let column = Column::new(i, self.sides[i].name);
            let Column { key, name, .. } = column;
            let (judged, since) = (t.span(from, to), t.span(from, until));
            let drained = t.drain_time(recovered_at, until);
            let last_minute = t.slices.get((until.as_ns() / SLICE.as_ns()).saturating_sub(1) as usize);

            let fact = Fact::new(
                "in_time",
                "Notifications delivered on time",
                100.0 * ratio(judged.on_time, judged.notifications),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Notifications on time"));

            let fact = Fact::new(
                "soon",
                "Invoices sent within 2 hours",
                invoices_within_slo(&judged),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Invoices within 2 hours"));

            let fact = Fact::new(
                "drained",
                "Time to drain the backlog after the workers recover",
                minutes(drained.unwrap_or(until - recovered_at)),
                "min",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact).short("Drain time"));

            let fact = Fact::new(
                "p99",
                "p99 latency of notifications sent",
                t.latency(0.99).as_secs(),
                "s",
                digits(t.latency(0.99)),
            );
            facts.push(column.fact(Axis::Performance, fact));

            let fact = Fact::new(
                "median",
                "Median latency of notifications sent",
                t.latency(0.5).as_secs(),
                "s",
                digits(t.latency(0.5)),
            );
            facts.push(column.fact(Axis::Performance, fact));

            let fact = Fact::new(
                "longest",
                "Longest invoice wait",
                minutes(t.max_invoice_latency),
                "min",
                0,
            );
            facts.push(column.fact(Axis::Performance, fact));

            let fact = Fact::new(
                "wasted",
                "Work wasted on expired messages after minute 10",
                100.0 * ratio(since.wasted, since.sent),
                "%",
                1,
            );
            facts.push(column.fact(Axis::Cost, fact).short("Wasted work"));

            let fact = Fact::new(
                "left",
                "Queue length at the end of the run",
                last_minute.map_or(0.0, |s| s.queue_length as f64),
                "",
                0,
            );
            facts.push(column.fact(Axis::Cost, fact));

            let load = 100.0 * self.system.rate / self.system.capacity();
            let fact = Fact::new(
                "utilisation",
                "Worker utilisation in steady state",
                load.min(100.0),
                "%",
                0,
            );
            facts.push(column.fact(Axis::Cost, fact));

            // If the backlog has not drained, the value is only a lower bound.
            if drained.is_none()
                && let Some(fact) = facts.iter_mut().find(|f| f.key == format!("drained_{key}"))
            {
                fact.label = format!("Time with a backlog (not drained at the end), {name}");
                *fact = fact.clone().note("not within");
            }
        }
        facts
    }

    fn over_time(
        &self,
        about: About,
        (quantity, unit): (&str, &str),
        totals: &[Totals; 2],
        of: fn(&Slice) -> f64,
    ) -> TimeSeries {
        let completed = (self.completed_until().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, unit);
        for (side, t) in self.sides.iter().zip(totals) {
            let points = t.slices.iter().take(completed).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64, of(s))));
        }
        let at = self.system.fault_start;
        let figure = match self.system.outage {
            Time::ZERO => figure,
            outage => figure.shade(minutes(at), minutes(at + outage), "workers down"),
        };
        figure.minutes("time (min)")
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let (from, to) = self.judged();
        let count = |f: fn(&Slice) -> u64| move |t: &Totals| number(f(&t.span(from, to)) as f64, 0, "");
        results_table(
            "Messages in the measurement window",
            self.names(),
            totals,
            &[
                ("notifications enqueued", &count(|s| s.notifications)),
                ("notifications on time", &|t| {
                    number(
                        100.0 * ratio(t.span(from, to).on_time, t.span(from, to).notifications),
                        1,
                        "%",
                    )
                }),
                ("median latency of notifications sent", &|t| {
                    number(t.latency(0.5).as_secs(), 1, "s")
                }),
                ("invoices enqueued", &count(|s| s.invoices)),
                ("invoices sent within 2 hours", &count(|s| s.invoices_within_slo)),
                ("messages sent", &count(|s| s.sent)),
                ("messages sent after expiry", &count(|s| s.wasted)),
            ],
        )
    }
}
