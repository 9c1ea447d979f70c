//! Two policies on the same requests, side by side: what the lab and a replay draw.

use super::system::{System, SystemRun, Totals, ratio};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, Columns, TimeSeries, number};
use sim::{Latencies, Time, secs};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two policies and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    system: System,
}

side_by_side!(|pair| pair.system.end, |s| s.name, |s| s.name);

impl Pair {
    /// Two runs of a system, each with the name of its policy.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        View {
            summary: self.summary(&totals),
            charts: vec![
                Drawn::new(
                    "shares",
                    "Each server's share of all requests. The faint line marks an equal share.",
                    self.shares(&totals),
                ),
                Drawn::new("served", "The success rate in each second.", self.served(&totals)),
            ],
            facts: self.facts(&totals),
            table: self.table(&totals),
        }
    }

    /// The servers that the first fault strikes, as the page counts them: from 1.
    fn broken(&self) -> Vec<usize> {
        let fault = self.system.faults.first();
        let all = fault.map_or(0..0, |f| f.first..(f.first + f.servers).min(self.system.servers));
        all.map(|i| i as usize).collect()
    }

    /// Share of the requests that the broken servers were sent together; the first server's where none is broken.
    fn drawn(&self, t: &Totals) -> f64 {
        match self.broken() {
            none if none.is_empty() => t.share(0),
            broken => broken.iter().map(|i| t.share(*i)).sum(),
        }
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        if totals.iter().any(|t| t.requests == 0) {
            return "The measurement period has not started yet.".into();
        }
        let [a, b] = [0, 1].map(|i| {
            let (t, name) = (&totals[i], self.sides[i].name);
            let drawn = number(100.0 * self.drawn(t), 1, "%");
            let failed = number(100.0 * t.failed(), 2, "%");
            let whose = match self.broken().len() {
                0 => "server 1 gets",
                1 => "the broken server gets",
                _ => "the broken servers together get",
            };
            format!("With “{name}”, {whose} {drawn} of the requests, and the error rate is {failed}.")
        });
        if a == b { a } else { format!("{a} {b}") }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, key) in ["chosen", "other"].into_iter().enumerate() {
            let (t, name) = (&totals[i], self.sides[i].name);
            let drawn = self.drawn(t);
            // Where nothing was sent there: one in more than all.
            let one_in = (1.0 / drawn).min(t.requests as f64 + 1.0);
            let late = ratio(t.timed_out, t.requests.max(1));
            let ms = |q| t.users.quantile(q).as_ms();
            measured! { facts, i, key, name;
                Failure "share" "Share of requests sent to broken servers", "Broken servers' share" => 100.0 * drawn, "%", 1;
                Failure "one_in" "Requests sent to broken servers, as one in N", "Broken servers get one in" => one_in, "", 0;
                Failure "failed" "Error rate" => 100.0 * t.failed(), "%", 2;
                Failure "served" "Success rate" => 100.0 * t.served(), "%", 2;
                Failure "late" "Requests that timed out" => 100.0 * late, "%", 2;
                Performance "p50" "p50 latency of successful requests", "p50 latency" => ms(0.5), "ms", 0;
                Performance "p99" "p99 latency of successful requests", "p99 latency" => ms(0.99), "ms", 0;
                Cost "busy" "Busy workers across all servers", "Busy workers" => t.busy_slots(), "", 0;
            }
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
            "Each line shows one policy: the percentage of requests sent in each second that succeeded within the timeout.",
        );
        // Requests of the last second may still be under way.
        let [a, b] = self.sides.each_ref().map(|side| side.run.now());
        let seconds = (a.min(b).min(self.system.end) - self.system.time_out).as_secs() as u64;
        let mut figure = TimeSeries::new(about, "success rate", "%");
        for (side, t) in self.sides.iter().zip(totals) {
            let point = |i| (i as f64 + 0.5, 100.0 * t.served_between(secs(i), secs(i + 1)));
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
        let p99 = |users: &Latencies| number(users.quantile(0.99).as_ms(), 0, "ms");
        let rows = vec![
            row("requests", &|t| count(t.requests)),
            row("success rate", &|t| percent(t.served())),
            row("error responses", &|t| count(t.errors)),
            row("timeouts", &|t| count(t.timed_out)),
            row("not sent to any server", &|t| count(t.turned_away)),
            row("broken servers' share", &|t| percent(self.drawn(t))),
            row("p99 latency", &|t| p99(&t.users)),
            row("mean busy workers", &|t| number(t.busy_slots(), 1, "")),
        ];
        let (from, to) = self.system.judged;
        let [from, to] = [from, to.min(self.system.end)].map(Time::as_secs);
        let caption = format!("Requests sent between {from:.0} s and {to:.0} s");
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table { caption, head: vec!["".into(), one, other], rows }
    }
}
