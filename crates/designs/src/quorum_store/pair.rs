//! Two settings on the same writes and reads, and all others as points: what the lab and a replay draw.

use super::rules;
use super::system::{Paired, Pairs, Settings, Setup, StoreRun, Work, ZONES};
use crate::lab::{Drawn, Fact, Table, View, measured};
use crate::playback::Watched;
use crate::replay::Shown;
use figures::{About, Scatter, TimeSeries, number};
use models::quorum::zones_to_lose;
use sim::Latencies;

/// Pairs of a write and a read behind each point of the cloud.
const FEW: u32 = 1_500;

/// Two settings, all settings of the first one's copies, and their runs.
pub(super) struct Pair {
    names: [&'static str; 2],
    runs: [StoreRun; 2],
    cloud: Vec<StoreRun>,
    /// Which of the small runs goes on next.
    turn: usize,
}

impl Pair {
    /// Two setups by name.
    pub(super) fn new(sides: [(&'static str, Setup); 2], seed: u64) -> Pair {
        let run = |setup: &Setup| StoreRun::new(setup, &rules::plain, seed);
        let runs = sides.each_ref().map(|(_, setup)| run(setup));
        let base = &runs[0].setup;
        let work = match &base.work {
            Work::Pairs(p) => Work::Pairs(Pairs { pairs: p.pairs.min(FEW), ..*p }),
            other => other.clone(),
        };
        let mut cloud = Vec::new();
        for read in 1..=base.settings.copies {
            for write in 1..=base.settings.copies {
                let settings = Settings { read, write, ..base.settings };
                cloud.push(run(&Setup { settings, work: work.clone(), ..base.clone() }));
            }
        }
        Pair { names: sides.map(|(name, _)| name), runs, cloud, turn: 0 }
    }

    /// Goes on for about `events` events; false when all runs are over. The small runs go on one after the other beside the two.
    pub(super) fn advance(&mut self, events: u64) -> bool {
        let share = events.div_ceil(3);
        let [chosen, other] = &mut self.runs;
        let both = [chosen.advance(share), other.advance(share)];
        let mut running = both[0] || both[1];
        while let Some(run) = self.cloud.get_mut(self.turn) {
            if run.advance(share) {
                running = true;
                break;
            }
            self.turn += 1;
        }
        running
    }

    /// Share of the runs that is over.
    pub(super) fn share_done(&self) -> f64 {
        self.runs[0].share_done().min(self.runs[1].share_done())
    }

    /// Both runs, for whoever watches.
    pub(super) fn watched(&mut self) -> Vec<&mut dyn Watched> {
        self.runs.iter_mut().map(|run| run as _).collect()
    }

    /// What they show in a replay, at the end.
    pub(super) fn shown(mut self) -> Shown {
        crate::playback::record_if_capturing(&mut self.watched());
        while self.advance(1 << 20) {}
        crate::replay::shown(&self.view(), self.names, self.names)
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let both = self.runs.each_ref().map(|run| run.paired());
        let waits = self.runs.each_ref().map(|run| run.visible_after());
        let caption = format!(
            "Stale reads versus combined write and read latency, for every configuration with N = {}.",
            self.runs[0].setup.settings.copies
        );
        let seen = "Reads that see the write, by how long after the write succeeds they start.";
        View {
            summary: self.summary(&both),
            charts: vec![
                Drawn::new("settings", caption, self.cloud(&both)),
                Drawn::new("visible", seen, self.visible(&waits)),
            ],
            facts: self.facts(&both, &waits),
            table: self.table(&both),
        }
    }

    fn summary(&self, both: &[Paired; 2]) -> String {
        if both.iter().any(|p| p.read == 0) {
            let failed = both.iter().find(|p| p.writes > 0 && p.written == 0);
            return match failed {
                Some(_) => "In at least one configuration, too few replicas are reachable for any write to succeed, so staleness can't be measured.".into(),
                None => "In at least one configuration, no read has completed yet.".into(),
            };
        }
        let one = |i: usize| {
            let p = &both[i];
            format!(
                "With {}, {} of reads are stale, and p99.9 latency is {} for writes and {} for reads.",
                self.names[i],
                number(100.0 * p.stale(), 2, "%"),
                number(p.write_times.quantile(0.999).as_ms(), 1, "ms"),
                number(p.read_times.quantile(0.999).as_ms(), 2, "ms"),
            )
        };
        format!("{} {}", one(0), one(1))
    }

    fn cloud(&self, both: &[Paired; 2]) -> Scatter {
        let title = "Stale reads versus latency for every configuration";
        let about = About::new("lab-07-settings", title, self.summary(both));
        let point = |p: &Paired| {
            let waiting = match p.read_times.is_empty() || p.write_times.is_empty() {
                true => f64::NAN,
                false => p.read_times.quantile(0.99).as_ms() + p.write_times.quantile(0.99).as_ms(),
            };
            (waiting, 100.0 * p.stale())
        };
        let across = ("p99 write + read latency", "ms");
        let mut figure = Scatter::new(about, across, ("stale reads", "%")).log();
        let marked = self.runs.each_ref().map(|run| run.setup.settings);
        for run in &self.cloud {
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
            "There is one line per configuration. It shows the percentage of reads that would see the write if they all started that long after it succeeded.",
        );
        // Up to where both lines have come near the top.
        let most = waits
            .iter()
            .filter_map(|w| w.get(w.len() * 99 / 100))
            .fold(1.0, |a: f64, b| a.max(*b));
        let mut figure = TimeSeries::new(about, "reads that see the write", "%").across("delay before the read (ms)");
        for (i, waits) in waits.iter().enumerate() {
            let seen = |t: f64| 100.0 * waits.partition_point(|w| *w <= t) as f64 / waits.len().max(1) as f64;
            let points = (0..=60).map(|step| most * f64::from(step) / 60.0).map(|t| (t, seen(t)));
            figure = figure.line(self.names[i], points.filter(|_| !waits.is_empty()));
        }
        figure.range(0.0, 105.0)
    }

    fn facts(&self, both: &[Paired; 2], waits: &[Vec<f64>; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (side, key) in [(0, "chosen"), (1, "other")] {
            let (p, name, settings) = (&both[side], self.names[side], self.runs[side].setup.settings);
            let spared = |needed| f64::from(zones_to_lose(settings.copies, needed, ZONES));
            measured! { facts, side, key, name;
                Cost "copies" "Replicas" => f64::from(settings.copies), "", 0;
                Cost "messages" "Messages per operation" => p.messages(), "", 2;
            }
            if !p.write_times.is_empty() {
                measured! { facts, side, key, name;
                    Performance "write_p50" "p50 write latency" => p.write_times.quantile(0.5).as_ms(), "ms", 1;
                    Performance "write_p999" "p99.9 write latency" => p.write_times.quantile(0.999).as_ms(), "ms", 1;
                }
            }
            if !p.read_times.is_empty() {
                measured! { facts, side, key, name;
                    Performance "read_p50" "p50 read latency" => p.read_times.quantile(0.5).as_ms(), "ms", 2;
                    Performance "read_p999" "p99.9 read latency" => p.read_times.quantile(0.999).as_ms(), "ms", 2;
                }
            }
            if p.read > 0 {
                measured! { facts, side, key, name; Performance "stale" "Stale reads" => 100.0 * p.stale(), "%", 2; }
            }
            let late = waits[side].get(waits[side].len() * 999 / 1_000);
            if let Some(t) = late.filter(|t| t.is_finite()) {
                measured! { facts, side, key, name; Performance "visible" "Time until 99.9% of reads see the write", "Time until 99.9% see the write" => t.max(0.0), "ms", 1; }
            }
            measured! { facts, side, key, name;
                Failure "written" "Write success rate" => 100.0 * p.written(), "%", 1;
                Failure "served" "Read success rate" => 100.0 * p.served(), "%", 1;
            }
            if p.read_failed > 0 {
                measured! { facts, side, key, name; Failure "found_failed" "Reads that see a failed write" => 100.0 * p.found_failed(), "%", 1; }
            }
            measured! { facts, side, key, name;
                Failure "write_zones" "Zone outages that writes tolerate" => spared(settings.write), "", 0;
                Failure "read_zones" "Zone outages that reads tolerate" => spared(settings.read), "", 0;
            }
        }
        facts
    }

    fn table(&self, both: &[Paired; 2]) -> Table {
        let row = |what: &str, of: &dyn Fn(&Paired) -> String| vec![what.to_owned(), of(&both[0]), of(&both[1])];
        let count = |n: u64| number(n as f64, 0, "");
        let within = |times: &Latencies| number(times.quantile(0.999).as_ms(), 2, "ms");
        Table {
            caption: "Operations and their outcomes".into(),
            head: vec![String::new(), self.names[0].into(), self.names[1].into()],
            rows: vec![
                row("writes", &|p| count(p.writes)),
                row("successful writes", &|p| count(p.written)),
                row("p99.9 write latency", &|p| within(&p.write_times)),
                row("reads", &|p| count(p.asked)),
                row("successful reads", &|p| count(p.read + p.read_failed)),
                row("p99.9 read latency", &|p| within(&p.read_times)),
                row("reads after a successful write", &|p| count(p.read)),
                row("of these, stale", &|p| count(p.stale)),
                row("reads after a failed write", &|p| count(p.read_failed)),
                row("of these, saw the failed write", &|p| count(p.found_failed)),
                row("messages to replicas", &|p| count(p.sent)),
                row("of these, repairs and hints", &|p| count(p.mended)),
            ],
        }
    }
}
