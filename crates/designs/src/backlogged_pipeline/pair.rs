//! Two rules on the same messages, side by side: what the lab and a replay draw.

use super::system::{SLICE, Slice, System, SystemRun, Totals, ratio};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, TimeSeries, number};
use sim::{Time, secs};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two rules and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    system: System,
}

side_by_side!(|pair| pair.system.end, |s| s.name, |s| s.name);

fn minutes(time: Time) -> f64 {
    time.as_secs() / 60.0
}

/// Invoices sent within two hours, in percent. Where there is none, none is late.
fn soon(s: &Slice) -> f64 {
    100.0 * (1.0 - ratio(s.invoices - s.soon, s.invoices))
}

/// Digits of a number of seconds that are worth printing.
fn digits(time: Time) -> usize {
    usize::from(time < secs(60))
}

impl Pair {
    /// Two runs of a system, each with the name of its rule.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = &self.sides.each_ref().map(|side| side.run.totals());
        let summary = self.summary(totals);
        let in_time = About::new(
            "lab-06-in-time",
            "Notifications delivered on time under each policy, by the minute they were enqueued",
            &summary,
        );
        let waiting = About::new(
            "lab-06-waiting",
            "Queue length over time under each policy",
            "The backlog drains at the workers' capacity minus the arrival rate.",
        );
        View {
            charts: vec![
                Drawn::new(
                    "in_time",
                    "Of the notifications enqueued in each minute, the percentage sent before they expired.",
                    self.over_time(in_time, ("notifications on time", "%"), totals, |s| {
                        100.0 * ratio(s.in_time, s.notices)
                    })
                    .range(0.0, 110.0),
                ),
                Drawn::new(
                    "waiting",
                    "The number of messages in the queue, including expired messages.",
                    self.over_time(waiting, ("queue length", ""), totals, |s| s.waiting as f64),
                ),
            ],
            summary,
            facts: self.facts(totals),
            table: self.table(totals),
        }
    }

    /// How far both have come, in whole minutes: only these can be compared.
    fn so_far(&self) -> Time {
        let [a, b] = self.sides.each_ref().map(|side| side.run.now());
        (SLICE * (a.min(b).as_ns() / SLICE.as_ns())).min(self.system.end)
    }

    /// The span that counts, as far as it is known what became of it.
    fn judged(&self) -> (Time, Time) {
        let (from, to) = self.system.judged;
        (from, to.min(self.so_far()).max(from))
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let (from, to) = self.judged();
        if to == from {
            return "The measurement window has not started yet.".into();
        }
        let [a, b] = [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let all = t.span(from, to);
            let in_time = number(100.0 * ratio(all.in_time, all.notices), 0, "%");
            let invoices = number(soon(&all), 0, "%");
            format!(
                "With “{name}”, {in_time} of notifications were on time, and {invoices} of invoices were sent within 2 hours."
            )
        });
        if a == b { a } else { format!("{a} {b}") }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        let ((from, to), until) = (self.judged(), self.so_far());
        let back = (self.system.at + self.system.outage).min(until);
        for (i, key) in ["chosen", "other"].into_iter().enumerate() {
            let (t, name) = (&totals[i], self.sides[i].name);
            let (judged, since) = (t.span(from, to), t.span(from, until));
            let drained = t.drained(back, until);
            let left = t.slices.get((until.as_ns() / SLICE.as_ns()).saturating_sub(1) as usize);
            measured! { facts, i, key, name;
                Failure "in_time" "Notifications delivered on time", "Notifications on time" => 100.0 * ratio(judged.in_time, judged.notices), "%", 1;
                Failure "soon" "Invoices sent within 2 hours", "Invoices within 2 hours" => soon(&judged), "%", 1;
                Failure "drained" "Time to drain the backlog after the workers recover", "Drain time" => minutes(drained.unwrap_or(until - back)), "min", 0;
                Performance "p99" "p99 latency of notifications sent" => t.waited(0.99).as_secs(), "s", digits(t.waited(0.99));
                Performance "median" "Median latency of notifications sent" => t.waited(0.5).as_secs(), "s", digits(t.waited(0.5));
                Performance "longest" "Longest invoice wait" => minutes(t.longest), "min", 0;
                Cost "vain" "Work wasted on expired messages after minute 10", "Wasted work" => 100.0 * ratio(since.vain, since.worked), "%", 1;
                Cost "left" "Queue length at the end of the run" => left.map_or(0.0, |s| s.waiting as f64), "", 0;
            }
            // A time that is not over yet is no time until the backlog is gone.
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
        let shown = (self.so_far().as_ns() / SLICE.as_ns()) as usize;
        let mut figure = TimeSeries::new(about, quantity, unit);
        for (side, t) in self.sides.iter().zip(totals) {
            let points = t.slices.iter().take(shown).enumerate();
            figure = figure.line(side.name, points.map(|(i, s)| (i as f64, of(s))));
        }
        let at = self.system.at;
        let figure = match self.system.outage {
            Time::ZERO => figure,
            outage => figure.shade(minutes(at), minutes(at + outage), "workers down"),
        };
        figure.minutes("time (min)")
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let (from, to) = self.judged();
        let row = |label: &str, f: &dyn Fn(&Totals) -> String| vec![label.to_owned(), f(&totals[0]), f(&totals[1])];
        let count = |f: fn(&Slice) -> u64| move |t: &Totals| number(f(&t.span(from, to)) as f64, 0, "");
        let rows = vec![
            row("notifications enqueued", &count(|s| s.notices)),
            row("notifications on time", &|t| {
                number(
                    100.0 * ratio(t.span(from, to).in_time, t.span(from, to).notices),
                    1,
                    "%",
                )
            }),
            row("median latency of notifications sent", &|t| {
                number(t.waited(0.5).as_secs(), 1, "s")
            }),
            row("invoices enqueued", &count(|s| s.invoices)),
            row("invoices sent within 2 hours", &count(|s| s.soon)),
            row("messages sent", &count(|s| s.worked)),
            row("messages sent after expiry", &count(|s| s.vain)),
        ];
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table {
            caption: "Messages in the measurement window".into(),
            head: vec!["".into(), one, other],
            rows,
        }
    }
}
