//! Two policies on the same arrivals, side by side: what the lab and a replay draw.

use super::policy::Policy;
use super::system::{Cell, CellRun, Totals};
pub(super) use crate::beside::Reported;
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use crate::manifest::Axis;
use crate::slices::over_time;
use figures::{About, Bars, Bucket, Distribution, Series, TimeSeries, number};
use sim::Latencies;

/// What a side is called.
#[derive(Clone, Copy, Debug)]
pub(super) struct Names {
    /// In the keys of its facts.
    pub(super) key: &'static str,
    /// In the figures.
    pub(super) legend: &'static str,
    /// Over its column.
    pub(super) column: &'static str,
    /// Behind the labels of its facts.
    pub(super) label: &'static str,
    /// As the subject of a sentence.
    pub(super) subject: &'static str,
}

/// Waiting for every leaf.
pub(super) const WAIT: Names = Names {
    key: "wait",
    legend: "no hedging",
    column: "no hedging",
    label: "without hedging",
    subject: "waiting for all leaves",
};

/// Second requests that the owner of the brief's cell allows for every 100 first ones.
pub(super) const ALLOWED: f64 = 8.0;

/// One policy and its run.
struct Side {
    names: Names,
    run: CellRun,
}

/// Two policies and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    cell: Cell,
    reported: Reported,
    /// Is how it went over time drawn?
    pub(super) over_time: bool,
    /// Second requests that are allowed for every 100 first ones, where a limit is to be drawn.
    pub(super) allowed: Option<f64>,
}

side_by_side!(
    |pair| pair.cell.phases[pair.cell.phases.len() - 1],
    |s| s.names.column,
    |s| s.names.label
);

impl Pair {
    /// Sets both runs up.
    pub(super) fn new(sides: [(Names, Box<dyn Policy>); 2], cell: Cell, reported: Reported, seed: u64) -> Pair {
        let sides = sides.map(|(names, policy)| Side { names, run: CellRun::new(&cell, policy, seed).with_slices() });
        Pair { sides, cell, reported, over_time: true, allowed: None }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self
            .sides
            .each_ref()
            .map(|s| s.run.totals().swap_remove(self.reported.phase));
        let mut drawn = vec![Drawn::new(
            "times",
            "The distribution of query latency, with p50, p90 and p99 marked.",
            self.distribution(&totals),
        )];
        if self.over_time {
            drawn.push(Drawn::new(
                "over_time",
                "p90 latency over time, by when each query arrived.",
                self.p90_over_time(),
            ));
        }
        drawn.push(Drawn::new(
            "extra",
            "Hedged requests, as a percentage of original requests.",
            self.extra(&totals),
        ));
        View {
            summary: self.summary(&totals),
            charts: drawn,
            facts: self.facts(&totals),
            table: self.table(&totals),
        }
    }

    fn named<'a>(&self, totals: &'a [Totals; 2]) -> [(Names, &'a Totals); 2] {
        [(self.sides[0].names, &totals[0]), (self.sides[1].names, &totals[1])]
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let slots = self.cell.slots as f64;
        let mut facts = Vec::new();
        for (side, (Names { key, label, .. }, t)) in self.named(totals).into_iter().enumerate() {
            let ms = |q| t.users.quantile(q).as_ms();
            measured! { facts, side, key, label;
                Performance "p50" "Median latency" => ms(0.5), "ms", 0;
                Performance "p90" "p90 latency" => ms(0.9), "ms", 0;
                Performance "p99" "p99 latency" => ms(0.99), "ms", 0;
                Failure "complete" "Complete responses" => t.complete_share() * 100.0, "%", 1;
                Cost "busy" "Busy workers per machine" => t.busy() * slots, "", 2;
            }
        }
        let extra = "Extra requests";
        facts.push(Fact::new("extra", extra, totals[1].extra() * 100.0, "%", 1).in_table(Axis::Cost, extra, 1));
        facts
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let when = &self.reported.when;
        if totals.iter().any(|t| t.queries == 0) {
            return format!("{when}, no queries have completed yet.");
        }
        let [one, other] = self.sides.each_ref().map(|s| s.names.subject);
        let told = |t: &Totals| (within(t, 0.5), within(t, 0.99), complete(t));
        let [(half, most, whole), (then_half, then_most, then_whole)] = totals.each_ref().map(told);
        let extra = number(totals[1].extra() * 100.0, 1, "%");
        format!(
            "{when}, {one} gave a median latency of {half} and a p99 of {most}, and {whole} of responses were complete. {other} gave a median of {then_half} and a p99 of {then_most}, with {then_whole} of responses complete and {extra} extra requests."
        )
    }

    fn distribution(&self, totals: &[Totals; 2]) -> Distribution {
        let about = About::new(
            "lab-02-times",
            "Query latency under both policies",
            self.summary(totals),
        );
        let [(one, first), (other, second)] = self.named(totals);
        Distribution::new(about, series(one.legend, &first.users))
            .and(series(other.legend, &second.users))
            .axis(figures::Axis::Log)
            .range(10.0, self.cell.deadline.as_ms().max(200.0) * 1.3)
            .deadline("deadline", self.cell.deadline.as_ms())
            .quantity("query latency", "ms")
            .slim()
    }

    fn p90_over_time(&self) -> TimeSeries {
        let about = About::new(
            "lab-02-over-time",
            "p90 latency over time under both policies",
            "One line per policy, showing the p90 latency of the queries that arrived in each half-second interval.",
        );
        let mut figure = TimeSeries::new(about, "p90 latency", "ms").range(0.0, self.cell.deadline.as_ms() * 1.1);
        for side in &self.sides {
            figure = figure.line(side.names.legend, over_time(side.run.slices(), 0.9));
        }
        let Some(storm) = self.cell.storm else { return figure };
        let slow = if storm.share < 1.0 {
            "some leaves slow"
        } else {
            "every leaf slow"
        };
        figure.shade(storm.from.as_secs(), (storm.from + storm.lasting).as_secs(), slow)
    }

    fn extra(&self, totals: &[Totals; 2]) -> Bars {
        // Who waits for all has no bar.
        let sides = self.named(totals).into_iter().enumerate();
        let asking: Vec<_> = sides.filter(|(_, (names, _))| names.key != WAIT.key).collect();
        let said = asking.iter().map(|(_, (names, t))| {
            let whose = if asking.len() > 1 {
                format!("{}: ", names.legend)
            } else {
                String::new()
            };
            let extra = number(t.extra() * 100.0, 1, "");
            format!("{whose}{extra} hedged requests per 100 original requests")
        });
        let limit = self.allowed.map(|at| format!("the limit is {}", number(at, 0, "")));
        let told: Vec<String> = said.chain(limit).collect();
        let about = About::new(
            "lab-02-extra",
            "Hedged requests per 100 original requests",
            format!("{}.", told.join("; ")),
        );
        let most = asking.iter().map(|(_, (_, t))| t.extra() * 100.0).fold(20.0, f64::max);
        let mut bars = Bars::new(about, "%").end(most);
        for (i, (names, t)) in asking {
            let extra = t.extra() * 100.0;
            bars = match i {
                0 => bars.bar(names.legend, extra),
                _ => bars.bar_b(names.legend, extra),
            };
        }
        match self.allowed {
            Some(at) => bars.limit("limit", at),
            None => bars,
        }
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let both = |name: &str, [a, b]: [String; 2]| vec![name.to_owned(), a, b];
        let row = |name: &str, f: &dyn Fn(&Totals) -> String| both(name, totals.each_ref().map(f));
        let slots = self.cell.slots as f64;
        Table {
            caption: self.reported.caption.clone(),
            head: both("", self.sides.each_ref().map(|s| s.names.column.into())),
            rows: vec![
                row("queries", &|t| number(t.queries as f64, 0, "")),
                row("median latency", &|t| within(t, 0.5)),
                row("p90 latency", &|t| within(t, 0.9)),
                row("p99 latency", &|t| within(t, 0.99)),
                row("complete responses", &complete),
                row("hedged requests per 100 original requests", &|t| {
                    number(t.extra() * 100.0, 1, "")
                }),
                row("busy workers per machine", &|t| number(t.busy() * slots, 2, "")),
                row("requests rejected by full queues", &|t| number(t.refused as f64, 0, "")),
            ],
        }
    }
}

/// The time within which a share of the users had an answer, in words.
fn within(t: &Totals, share: f64) -> String {
    number(t.users.quantile(share).as_ms(), 0, "ms")
}

/// The share of the answers that were complete, in words.
fn complete(t: &Totals) -> String {
    number(t.complete_share() * 100.0, 1, "%")
}

/// A policy's latencies as a series of a distribution figure.
fn series(name: &str, users: &Latencies) -> Series {
    // A twentieth of a decade a strip: fine enough to show two humps, coarse enough to read.
    let edge = |i: usize| libm::pow(10.0, 1.0 + i as f64 / 20.0);
    let mut strips = vec![0u64; 60];
    for (time, count) in users.buckets() {
        // A strip holds what lies after its beginning up to its end, so that an answer at the deadline stands before it.
        let i = libm::ceil((libm::log10(time.as_ms().max(10.0)) - 1.0) * 20.0 - 1e-6) as usize;
        strips[i.saturating_sub(1).min(59)] += count;
    }
    let filled = strips.iter().enumerate().filter(|(_, c)| **c > 0);
    let buckets: Vec<Bucket> = filled
        .map(|(i, c)| Bucket { from: edge(i), to: edge(i + 1), count: *c as f64 })
        .collect();
    let marks = [50.0, 90.0, 99.0].map(|p| (p, users.quantile(p / 100.0).as_ms()));
    let series = Series::new(name, users.cdf(200).into_iter().map(|(t, share)| (t.as_ms(), share))).buckets(buckets);
    if users.is_empty() {
        series
    } else {
        series.percentiles(marks)
    }
}
