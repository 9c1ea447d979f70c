//! Presents two policies on the same queries, for the lab and for replays.

use crate::model::policy::Policy;
use crate::model::system::{Cell, CellRun, Totals};
use design_kit::comparison::progress_until;
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::slices::over_time;
use design_kit::{Axis, Comparison};
use figures::{About, Bars, Bucket, Distribution, Series, TimeSeries, number};
use sim::Latencies;

/// The names of one side.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Names {
    /// The suffix of its facts' keys.
    pub(crate) key: &'static str,
    /// Its name in figures.
    pub(crate) legend: &'static str,
    /// Its column heading.
    pub(crate) column: &'static str,
    /// The suffix of its facts' labels.
    pub(crate) label: &'static str,
    /// Its name as the subject of a sentence.
    pub(crate) subject: &'static str,
}

/// The side that never hedges.
pub(crate) const NO_HEDGING: Names = Names {
    key: "wait",
    legend: "no hedging",
    column: "no hedging",
    label: "without hedging",
    subject: "waiting for all leaves",
};

/// The brief's limit on hedged requests, as a percentage of original requests.
pub(crate) const MAX_EXTRA_PERCENT: f64 = 8.0;

/// The part of a run that is reported on.
pub(crate) struct Reported {
    /// The index of the phase.
    pub(crate) phase: usize,
    /// The opening words of the summary.
    pub(crate) when: String,
    /// The table's caption.
    pub(crate) caption: String,
}

/// One policy and its run.
struct Side {
    names: Names,
    run: CellRun,
}

/// Two policies, run on the same queries.
pub(crate) struct Pair {
    sides: [Side; 2],
    cell: Cell,
    reported: Reported,
    /// Whether to draw latency over time.
    pub(crate) over_time: bool,
    /// The limit on hedged requests to draw, if any, as a percentage of original requests.
    pub(crate) allowed: Option<f64>,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.column)
    }

    fn progress(&self) -> f64 {
        progress_until(
            self.sides.each_ref().map(|side| side.run.now()),
            self.cell.phases[self.cell.phases.len() - 1],
        )
    }

    fn fact_names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.label)
    }

    fn view(&self) -> View {
        let totals = self.totals();
        let mut charts = vec![Chart::new(
            "times",
            "The distribution of query latency, with p50, p90 and p99 marked.",
            self.distribution(&totals),
        )];
        if self.over_time {
            charts.push(Chart::new(
                "over_time",
                "p90 latency over time, by when each query arrived.",
                self.p90_over_time(),
            ));
        }
        charts.push(Chart::new(
            "extra",
            "Hedged requests, as a percentage of original requests.",
            self.extra(&totals),
        ));
        View {
            summary: self.summary(&totals),
            charts,
            facts: self.facts(&totals),
            table: self.table(&totals),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.totals();
        let summaries = self.named(&totals).map(|(names, t)| {
            format!(
                "{}, {} gave a median latency of {} and a p99 of {}, and {} of responses were complete.",
                self.reported.when,
                names.subject.to_lowercase(),
                latency(t, 0.5),
                latency(t, 0.99),
                complete(t)
            )
        });
        let lead = if self.cell.storm.is_some() {
            "over_time"
        } else {
            "times"
        };
        Layout::new(summaries).lead_with(lead).own_charts(1, &["extra"])
    }
}

impl Pair {
    /// Sets up both runs.
    pub(crate) fn new(sides: [(Names, Box<dyn Policy>); 2], cell: Cell, reported: Reported, seed: u64) -> Pair {
        let sides = sides.map(|(names, policy)| Side { names, run: CellRun::new(&cell, policy, seed).with_slices() });
        Pair { sides, cell, reported, over_time: true, allowed: None }
    }

    /// Each side's measurements for the reported phase.
    fn totals(&self) -> [Totals; 2] {
        let sides = self.sides.each_ref();
        sides.map(|side| side.run.totals().swap_remove(self.reported.phase))
    }

    fn named<'a>(&self, totals: &'a [Totals; 2]) -> [(Names, &'a Totals); 2] {
        [(self.sides[0].names, &totals[0]), (self.sides[1].names, &totals[1])]
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let workers = self.cell.workers as f64;
        let mut facts = Vec::new();
        for (side, (Names { key, label, .. }, t)) in self.named(totals).into_iter().enumerate() {
            let ms = |q| t.latencies.quantile(q).as_ms();
            let column = Column { index: side, key, name: label };
            facts.extend([
                column.fact(Axis::Performance, Fact::new("p50", "Median latency", ms(0.5), "ms", 0)),
                column.fact(Axis::Performance, Fact::new("p90", "p90 latency", ms(0.9), "ms", 0)),
                column.fact(Axis::Performance, Fact::new("p99", "p99 latency", ms(0.99), "ms", 0)),
                column.fact(
                    Axis::Failure,
                    Fact::new("complete", "Complete responses", t.complete_share() * 100.0, "%", 1),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("busy", "Busy workers per machine", t.utilisation() * workers, "", 2),
                ),
            ]);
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
        let describe = |t: &Totals| (latency(t, 0.5), latency(t, 0.99), complete(t));
        let [
            (median, p99, completeness),
            (other_median, other_p99, other_completeness),
        ] = totals.each_ref().map(describe);
        let extra = number(totals[1].extra() * 100.0, 1, "%");
        format!(
            "{when}, {one} gave a median latency of {median} and a p99 of {p99}, and {completeness} of responses \
             were complete. {other} gave a median of {other_median} and a p99 of {other_p99}, with \
             {other_completeness} of responses complete and {extra} extra requests."
        )
    }

    fn distribution(&self, totals: &[Totals; 2]) -> Distribution {
        let about = About::new(
            "lab-02-times",
            "Query latency under both policies",
            self.summary(totals),
        );
        let [(one, first), (other, second)] = self.named(totals);
        Distribution::new(about, series(one.legend, &first.latencies))
            .and(series(other.legend, &second.latencies))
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
        // The side that never hedges has no bar.
        let sides = self.named(totals).into_iter().enumerate();
        let hedging: Vec<_> = sides.filter(|(_, (names, _))| names.key != NO_HEDGING.key).collect();
        let descriptions = hedging.iter().map(|(_, (names, t))| {
            let whose = if hedging.len() > 1 {
                format!("{}: ", names.legend)
            } else {
                String::new()
            };
            let extra = number(t.extra() * 100.0, 1, "");
            format!("{whose}{extra} hedged requests per 100 original requests")
        });
        let limit = self.allowed.map(|at| format!("the limit is {}", number(at, 0, "")));
        let clauses: Vec<String> = descriptions.chain(limit).collect();
        let about = About::new(
            "lab-02-extra",
            "Hedged requests per 100 original requests",
            format!("{}.", clauses.join("; ")),
        );
        let longest = hedging.iter().map(|(_, (_, t))| t.extra() * 100.0).fold(20.0, f64::max);
        let mut bars = Bars::new(about, "%").end(longest);
        for (i, (names, t)) in hedging {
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
        let workers = self.cell.workers as f64;
        Table {
            caption: self.reported.caption.clone(),
            head: both("", self.sides.each_ref().map(|s| s.names.column.into())),
            rows: vec![
                row("queries", &|t| number(t.queries as f64, 0, "")),
                row("median latency", &|t| latency(t, 0.5)),
                row("p90 latency", &|t| latency(t, 0.9)),
                row("p99 latency", &|t| latency(t, 0.99)),
                row("complete responses", &complete),
                row("hedged requests per 100 original requests", &|t| {
                    number(t.extra() * 100.0, 1, "")
                }),
                row("busy workers per machine", &|t| {
                    number(t.utilisation() * workers, 2, "")
                }),
                row("requests rejected by full queues", &|t| {
                    number(t.rejected as f64, 0, "")
                }),
            ],
        }
    }
}

/// Formats a latency quantile.
fn latency(t: &Totals, share: f64) -> String {
    number(t.latencies.quantile(share).as_ms(), 0, "ms")
}

/// Formats the percentage of complete responses.
fn complete(t: &Totals) -> String {
    number(t.complete_share() * 100.0, 1, "%")
}

/// A policy's latencies as a series of a distribution figure.
fn series(name: &str, latencies: &Latencies) -> Series {
    // Twenty bins per decade are enough to show two modes, and few enough to read.
    let edge = |i: usize| libm::pow(10.0, 1.0 + i as f64 / 20.0);
    let mut bins = vec![0u64; 60];
    for (time, count) in latencies.buckets() {
        // Bins include their upper edge, so that a response at the deadline is drawn before the deadline.
        let i = libm::ceil((libm::log10(time.as_ms().max(10.0)) - 1.0) * 20.0 - 1e-6) as usize;
        bins[i.saturating_sub(1).min(59)] += count;
    }
    let filled = bins.iter().enumerate().filter(|(_, c)| **c > 0);
    let buckets: Vec<Bucket> = filled
        .map(|(i, c)| Bucket { from: edge(i), to: edge(i + 1), count: *c as f64 })
        .collect();
    let marks = [50.0, 90.0, 99.0].map(|p| (p, latencies.quantile(p / 100.0).as_ms()));
    let series = Series::new(
        name,
        latencies.cdf(200).into_iter().map(|(t, share)| (t.as_ms(), share)),
    )
    .buckets(buckets);
    if latencies.is_empty() {
        series
    } else {
        series.percentiles(marks)
    }
}
