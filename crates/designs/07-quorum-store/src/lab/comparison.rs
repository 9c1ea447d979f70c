//! Presents two configurations on the same writes and reads, for the lab and for replays.

use crate::model::rules;
use crate::model::system::{Paired, Pairs, Settings, Setup, StoreRun, Work, ZONES};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Scatter, TimeSeries, number};
use models::quorum::zones_to_lose;
use sim::Latencies;

pub(crate) mod merging;

/// The number of write–read pairs behind each background point of the scatter plot.
const SHORT_RUN_PAIRS: u32 = 1_500;

/// Two configurations, plus a short run of every other R and W for the scatter plot.
pub(crate) struct Pair {
    names: [&'static str; 2],
    runs: [StoreRun; 2],
    short_runs: Vec<StoreRun>,
    /// The index of the short run that is in progress.
    current: usize,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.runs.each_mut().map(|run| &mut **run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.names
    }

    fn progress(&self) -> f64 {
        self.runs[0].share_done().min(self.runs[1].share_done())
    }

    /// Gives a third of the events to each side, and a third to the short runs, which take turns.
    fn advance(&mut self, events: u64) -> bool {
        let budget = events.div_ceil(3);
        let [chosen, other] = &mut self.runs;
        let both = [chosen.advance(budget), other.advance(budget)];
        let mut running = both[0] || both[1];
        while let Some(run) = self.short_runs.get_mut(self.current) {
            if run.advance(budget) {
                running = true;
                break;
            }
            self.current += 1;
        }
        running
    }

    fn view(&self) -> View {
        let both = self.runs.each_ref().map(|run| run.paired());
        let waits = self.runs.each_ref().map(|run| run.visible_after());
        let caption = format!(
            "Stale reads versus combined write and read latency, for every configuration with N = {}.",
            self.runs[0].setup.settings.copies
        );
        let visible_caption = "Reads that see the write, by how long after the write succeeds they start.";
        View {
            summary: self.summary(&both),
            charts: vec![
                Chart::new("settings", caption, self.scatter(&both)),
                Chart::new("visible", visible_caption, self.visible(&waits)),
            ],
            facts: self.facts(&both, &waits),
            table: self.table(&both),
        }
    }

    fn replay_layout(&self) -> Layout {
        Layout::new([0, 1].map(|i| self.describe(i, &self.runs[i].paired())))
    }
}

impl Pair {
    /// Sets up the runs from each side's name and setup.
    pub(crate) fn new(sides: [(&'static str, Setup); 2], seed: u64) -> Pair {
        let run = |setup: &Setup| StoreRun::new(setup, &rules::always_repair, seed);
        let runs = sides.each_ref().map(|(_, setup)| run(setup));
        let base = &runs[0].setup;
        let work = match &base.work {
            Work::Pairs(p) => Work::Pairs(Pairs { pairs: p.pairs.min(SHORT_RUN_PAIRS), ..*p }),
            other => other.clone(),
        };
        let mut short_runs = Vec::new();
        for read in 1..=base.settings.copies {
            for write in 1..=base.settings.copies {
                let settings = Settings { read, write, ..base.settings };
                short_runs.push(run(&Setup { settings, work: work.clone(), ..base.clone() }));
            }
        }
        Pair { names: sides.map(|(name, _)| name), runs, short_runs, current: 0 }
    }

    fn summary(&self, both: &[Paired; 2]) -> String {
        if both.iter().any(|p| p.read == 0) {
            let failed = both.iter().find(|p| p.writes > 0 && p.written == 0);
            return match failed {
                Some(_) => "In at least one configuration, too few replicas are reachable for any write to succeed, \
                            so staleness can't be measured."
                    .into(),
                None => "In at least one configuration, no read has completed yet.".into(),
            };
        }
        [0, 1].map(|i| self.describe(i, &both[i])).join(" ")
    }

    fn describe(&self, i: usize, p: &Paired) -> String {
        if p.read == 0 {
            return format!(
                "With {}, no read completes, so staleness can't be measured.",
                self.names[i]
            );
        }
        format!(
            "With {}, {} of reads are stale, and p99.9 latency is {} for writes and {} for reads.",
            self.names[i],
            number(100.0 * p.stale(), 2, "%"),
            number(p.write_times.quantile(0.999).as_ms(), 1, "ms"),
            number(p.read_times.quantile(0.999).as_ms(), 2, "ms"),
        )
    }

    fn scatter(&self, both: &[Paired; 2]) -> Scatter {
        let title = "Stale reads versus latency for every configuration";
        let about = About::new("lab-07-settings", title, self.summary(both));
        let point = |p: &Paired| {
            let latency = if p.read_times.is_empty() || p.write_times.is_empty() {
                f64::NAN
            } else {
                p.read_times.quantile(0.99).as_ms() + p.write_times.quantile(0.99).as_ms()
            };
            (latency, 100.0 * p.stale())
        };
        let across = ("p99 write + read latency", "ms");
        let mut figure = Scatter::new(about, across, ("stale reads", "%")).log();
        let marked = self.runs.each_ref().map(|run| run.setup.settings);
        for run in &self.short_runs {
            let s = run.setup.settings;
            if !marked.iter().any(|m| Settings { repair: s.repair, ..*m } == s) {
                figure = figure.point(format!("R{} W{}", s.read, s.write), point(&run.paired()));
            }
        }
        for (i, p) in both.iter().enumerate() {
            figure = figure.marked(self.names[i], point(p), i);
        }
        figure
    }

    fn visible(&self, waits: &[Vec<f64>; 2]) -> TimeSeries {
        let about = About::new(
            "lab-07-visible",
            "Reads that see the write, by time since it succeeded",
            "There is one line per configuration. It shows the percentage of reads that would see the write if they \
             all started that long after it succeeded.",
        );
        // Extend the axis until both lines reach 99%.
        let max_delay = waits
            .iter()
            .filter_map(|w| w.get(w.len() * 99 / 100))
            .fold(1.0, |a: f64, b| a.max(*b));
        let mut figure = TimeSeries::new(about, "reads that see the write", "%").across("delay before the read (ms)");
        for (i, waits) in waits.iter().enumerate() {
            let visible_percent =
                |t: f64| 100.0 * waits.partition_point(|w| *w <= t) as f64 / waits.len().max(1) as f64;
            let points = (0..=60)
                .map(|step| max_delay * f64::from(step) / 60.0)
                .map(|t| (t, visible_percent(t)));
            figure = figure.line(self.names[i], points.filter(|_| !waits.is_empty()));
        }
        figure.range(0.0, 105.0)
    }

    fn facts(&self, both: &[Paired; 2], waits: &[Vec<f64>; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (side, p) in both.iter().enumerate() {
            let (column, settings) = (Column::new(side, self.names[side]), self.runs[side].setup.settings);
            let tolerated = |needed| f64::from(zones_to_lose(settings.copies, needed, ZONES));
            let fact = Fact::new("copies", "Replicas", f64::from(settings.copies), "", 0);
            facts.push(column.fact(Axis::Cost, fact));
            let fact = Fact::new("messages", "Messages per operation", p.messages(), "", 2);
            facts.push(column.fact(Axis::Cost, fact));
            if !p.write_times.is_empty() {
                let fact = Fact::new(
                    "write_p50",
                    "p50 write latency",
                    p.write_times.quantile(0.5).as_ms(),
                    "ms",
                    1,
                );
                facts.push(column.fact(Axis::Performance, fact));
                let fact = Fact::new(
                    "write_p999",
                    "p99.9 write latency",
                    p.write_times.quantile(0.999).as_ms(),
                    "ms",
                    1,
                );
                facts.push(column.fact(Axis::Performance, fact));
            }
            if !p.read_times.is_empty() {
                let fact = Fact::new(
                    "read_p50",
                    "p50 read latency",
                    p.read_times.quantile(0.5).as_ms(),
                    "ms",
                    2,
                );
                facts.push(column.fact(Axis::Performance, fact));
                let fact = Fact::new(
                    "read_p999",
                    "p99.9 read latency",
                    p.read_times.quantile(0.999).as_ms(),
                    "ms",
                    2,
                );
                facts.push(column.fact(Axis::Performance, fact));
            }
            if p.read > 0 {
                let fact = Fact::new("stale", "Stale reads", 100.0 * p.stale(), "%", 2);
                facts.push(column.fact(Axis::Performance, fact));
            }
            let late = waits[side].get(waits[side].len() * 999 / 1_000);
            if let Some(t) = late.filter(|t| t.is_finite()) {
                let fact = Fact::new(
                    "visible",
                    "Time until 99.9% of reads see the write",
                    t.max(0.0),
                    "ms",
                    1,
                );
                facts.push(
                    column
                        .fact(Axis::Performance, fact)
                        .short("Time until 99.9% see the write"),
                );
            }
            let fact = Fact::new("written", "Write success rate", 100.0 * p.written(), "%", 1);
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new("served", "Read success rate", 100.0 * p.read_success_rate(), "%", 1);
            facts.push(column.fact(Axis::Failure, fact));
            if p.read_failed > 0 {
                let fact = Fact::new(
                    "found_failed",
                    "Reads that see a failed write",
                    100.0 * p.found_failed(),
                    "%",
                    1,
                );
                facts.push(column.fact(Axis::Failure, fact));
            }
            let fact = Fact::new(
                "write_zones",
                "Zone outages that writes tolerate",
                tolerated(settings.write),
                "",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new(
                "read_zones",
                "Zone outages that reads tolerate",
                tolerated(settings.read),
                "",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact));
        }
        facts
    }

    fn table(&self, both: &[Paired; 2]) -> Table {
        let row = |what: &str, of: &dyn Fn(&Paired) -> String| vec![what.to_owned(), of(&both[0]), of(&both[1])];
        let count = |n: u64| number(n as f64, 0, "");
        let p999 = |times: &Latencies| number(times.quantile(0.999).as_ms(), 2, "ms");
        Table {
            caption: "Operations and their outcomes".into(),
            head: vec![String::new(), self.names[0].into(), self.names[1].into()],
            rows: vec![
                row("writes", &|p| count(p.writes)),
                row("successful writes", &|p| count(p.written)),
                row("p99.9 write latency", &|p| p999(&p.write_times)),
                row("reads", &|p| count(p.reads)),
                row("successful reads", &|p| count(p.read + p.read_failed)),
                row("p99.9 read latency", &|p| p999(&p.read_times)),
                row("reads after a successful write", &|p| count(p.read)),
                row("of these, stale", &|p| count(p.stale)),
                row("reads after a failed write", &|p| count(p.read_failed)),
                row("of these, saw the failed write", &|p| count(p.found_failed)),
                row("messages to replicas", &|p| count(p.sent)),
                row("of these, repairs and hints", &|p| count(p.repairs)),
            ],
        }
    }
}
