//! Presents two policies on the same requests, for the lab and for replays.

use crate::model::system::{Fault, System, SystemRun, Totals, ratio};
use design_kit::comparison::{Side, join_summaries, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Columns, TimeSeries, number};
use sim::{Latencies, Time, secs};

/// Two policies, run on the same requests.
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
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        View {
            summary: self.summary(&totals),
            charts: vec![
                Chart::new(
                    "shares",
                    "Each server's share of all requests. The faint line marks an equal share.",
                    self.shares(&totals),
                ),
                Chart::new("served", "The success rate in each second.", self.served(&totals)),
            ],
            facts: self.facts(&totals),
            table: self.table(&totals),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals))
    }
}

impl Pair {
    /// Takes two runs of a system, each with the name of its policy.
    pub(crate) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    /// The indices of the servers that a fault affects.
    fn broken(&self) -> Vec<usize> {
        let affected = |f: &Fault| f.first..(f.first + f.servers).min(self.system.servers);
        self.system
            .faults
            .iter()
            .flat_map(affected)
            .map(|i| i as usize)
            .collect()
    }

    /// The fraction of requests sent to the broken servers, or to the first server if none is broken.
    fn broken_share(&self, t: &Totals) -> f64 {
        match self.broken() {
            none if none.is_empty() => t.share(0),
            broken => broken.iter().map(|i| t.share(*i)).sum(),
        }
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        if totals.iter().any(|t| t.requests == 0) {
            return "The measurement period has not started yet.".into();
        }
        join_summaries(self.summaries(totals))
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let broken_share = number(100.0 * self.broken_share(t), 1, "%");
            let failed = number(100.0 * t.error_rate(), 2, "%");
            let whose = match self.broken().len() {
                0 => "server 1 gets",
                1 => "the broken server gets",
                _ => "the broken servers together get",
            };
            format!("With “{name}”, {whose} {broken_share} of the requests, and the error rate is {failed}.")
        })
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, t) in totals.iter().enumerate() {
            let name = self.sides[i].name;
            let broken_share = self.broken_share(t);
            // If they got no requests, report one in more than the total.
            let one_in = (1.0 / broken_share).min(t.requests as f64 + 1.0);
            let late = ratio(t.timed_out, t.requests.max(1));
            let rejected = ratio(t.rejected, t.requests.max(1));
            let ms = |q| t.latencies.quantile(q).as_ms();
            let column = Column::new(i, name);
            facts.extend([
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "share",
                            "Share of requests sent to broken servers",
                            100.0 * broken_share,
                            "%",
                            1,
                        ),
                    )
                    .short("Broken servers' share"),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new("one_in", "Requests sent to broken servers, as one in N", one_in, "", 0),
                    )
                    .short("Broken servers get one in"),
                column.fact(
                    Axis::Failure,
                    Fact::new("failed", "Error rate", 100.0 * t.error_rate(), "%", 2),
                ),
                column.fact(
                    Axis::Failure,
                    Fact::new("served", "Success rate", 100.0 * t.success_rate(), "%", 2),
                ),
                column.fact(
                    Axis::Failure,
                    Fact::new("late", "Requests that timed out", 100.0 * late, "%", 2),
                ),
                column.fact(
                    Axis::Failure,
                    Fact::new("rejected", "Requests rejected", 100.0 * rejected, "%", 1),
                ),
                column
                    .fact(
                        Axis::Performance,
                        Fact::new("p50", "p50 latency of successful requests", ms(0.5), "ms", 0),
                    )
                    .short("p50 latency"),
                column
                    .fact(
                        Axis::Performance,
                        Fact::new("p99", "p99 latency of successful requests", ms(0.99), "ms", 0),
                    )
                    .short("p99 latency"),
                column
                    .fact(
                        Axis::Cost,
                        Fact::new("busy", "Busy workers across all servers", t.busy_workers(), "", 0),
                    )
                    .short("Busy workers"),
            ]);
        }
        facts
    }

    fn shares(&self, totals: &[Totals; 2]) -> Columns {
        let about = About::new(
            "lab-03-shares",
            "Share of requests sent to each server",
            self.summary(totals),
        );
        let mut figure = Columns::new(about, "server", "share of requests", "%");
        for (side, t) in self.sides.iter().zip(totals) {
            figure = figure.strip(side.name, (0..t.sent.len()).map(|i| 100.0 * t.share(i)));
        }
        for server in self.broken() {
            figure = figure.mark(server, "broken");
        }
        figure.level("equal share", 100.0 / f64::from(self.system.servers))
    }

    fn served(&self, totals: &[Totals; 2]) -> TimeSeries {
        let about = About::new(
            "lab-03-served",
            "Success rate over time under both policies",
            "Each line shows one policy: the percentage of requests sent in each second that succeeded within the \
             timeout.",
        );
        // Requests from the last second may still be in flight.
        let [a, b] = self.sides.each_ref().map(|side| side.run.now());
        let seconds = (a.min(b).min(self.system.end) - self.system.timeout).as_secs() as u64;
        let mut figure = TimeSeries::new(about, "success rate", "%");
        for (side, t) in self.sides.iter().zip(totals) {
            let point = |i| (i as f64 + 0.5, 100.0 * t.success_rate_between(secs(i), secs(i + 1)));
            figure = figure.line(side.name, (0..seconds).map(point));
        }
        let figure = figure.range(0.0, 115.0);
        match self.system.faults.first() {
            Some(f) => {
                let to = (f.from + f.lasting).min(self.system.end);
                figure.shade(f.from.as_secs(), to.as_secs(), "fault")
            }
            None => figure,
        }
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let row = |label: &str, f: &dyn Fn(&Totals) -> String| vec![label.to_owned(), f(&totals[0]), f(&totals[1])];
        let percent = |x: f64| number(100.0 * x, 2, "%");
        let count = |n: u64| number(n as f64, 0, "");
        let p99 = |latencies: &Latencies| number(latencies.quantile(0.99).as_ms(), 0, "ms");
        let rows = vec![
            row("requests", &|t| count(t.requests)),
            row("success rate", &|t| percent(t.success_rate())),
            row("error responses", &|t| count(t.errors)),
            row("timeouts", &|t| count(t.timed_out)),
            row("not sent to any server", &|t| count(t.rejected)),
            row("broken servers' share", &|t| percent(self.broken_share(t))),
            row("p99 latency", &|t| p99(&t.latencies)),
            row("mean busy workers", &|t| number(t.busy_workers(), 1, "")),
        ];
        let (from, to) = self.system.measured_period;
        let [from, to] = [from, to.min(self.system.end)].map(Time::as_secs);
        let caption = format!("Requests sent between {from:.0} s and {to:.0} s");
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table { caption, head: vec!["".into(), one, other], rows }
    }
}
