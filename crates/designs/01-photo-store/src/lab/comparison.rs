//! Presents two pods that serve the same reads, for the lab and for replays.

use crate::model::sizing::{DISKS, Needs};
use crate::model::system::{Pod, PodRun, SLOW_LATENCY, Totals};
use design_kit::comparison::{ReportedPhase, SideNames, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::slices::{SLICE, Slice, over_time};
use design_kit::{Axis, Comparison};
use figures::{About, Bars, TimeSeries, number};
use sim::Time;

/// One pod and its run.
struct Side {
    names: SideNames,
    pod: Pod,
    run: PodRun,
}

/// Two pods, run on the same reads.
pub(crate) struct Pair {
    sides: [Side; 2],
    reported: ReportedPhase,
    /// The label for shading the reported phase in the latency chart, if it is shaded.
    pub(crate) shaded: Option<&'static str>,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.legend)
    }

    fn fact_names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.names.label)
    }

    fn progress(&self) -> f64 {
        let end = self.sides[0].pod.phases.last().map_or(Time::ZERO, |phase| phase.until);
        progress_until(self.sides.each_ref().map(|side| side.run.now()), end)
    }

    fn view(&self) -> View {
        let totals = self.totals(self.reported.phase);
        let needs = self.sides.each_ref().map(|s| s.pod.world.disks(&s.pod.choice));
        let need = |key, caption, disks: fn(&Needs) -> f64| {
            let needs = needs.each_ref().map(disks);
            Chart::new(key, caption, self.bars(key, needs))
        };
        let charts = vec![
            Chart::new(
                "over_time",
                "p99 read latency, plotted against the time at which the reads arrived.",
                self.over_time(),
            ),
            need("space", "Disks needed to store all the replicas.", |d| d.space),
            need(
                "operations",
                "Disks needed to serve the reads at the lower hit rate, with at most 70% utilisation.",
                |d| d.operations,
            ),
            need(
                "memory",
                "Disks needed to hold all the metadata in memory, given the memory that comes with each disk.",
                |d| d.memory,
            ),
        ];
        View {
            summary: self.summary(&totals),
            charts,
            facts: self.facts(&totals),
            table: self.table(&totals, &needs),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.totals(self.reported.phase);
        Layout::new([0, 1].map(|i| format!("{}, {}.", self.reported.when, self.describe(i, &totals[i]))))
    }
}

impl Pair {
    pub(crate) fn new(sides: [(SideNames, Pod); 2], reported: ReportedPhase, seed: u64) -> Pair {
        let sides = sides.map(|(names, pod)| {
            let run = PodRun::new(&pod, seed).with_slices();
            Side { names, pod, run }
        });
        Pair { sides, reported, shaded: None }
    }

    /// Each side's measurements for a phase.
    pub(crate) fn totals(&self, phase: usize) -> [Totals; 2] {
        self.sides.each_ref().map(|s| s.run.totals_of(phase))
    }

    /// Each side's seconds from the end of a phase to the end of its last slow slice, or 0 if there is none after it.
    pub(crate) fn recovery_time(&self, phase: usize) -> [f64; 2] {
        self.sides.each_ref().map(|s| {
            let end = s.pod.phases[phase].until.as_secs();
            let slow = |slice: &Slice| slice.quantile_ms(0.5).is_some_and(|ms| ms > SLOW_LATENCY.as_ms());
            let last = s.run.slices().iter().rposition(slow);
            last.map_or(0.0, |i| ((i + 1) as f64 * SLICE.as_secs() - end).max(0.0))
        })
    }

    /// The disks that are up on each side.
    fn disks(&self) -> [f64; 2] {
        let machines = self
            .sides
            .each_ref()
            .map(|s| s.pod.choice.machines.saturating_sub(s.pod.machines_down));
        machines.map(|machines| f64::from(machines * DISKS))
    }

    fn bars(&self, key: &str, [a, b]: [f64; 2]) -> Bars {
        let [one, other] = self.names();
        let [available, _] = self.disks();
        let [text_a, text_b, text_available] = [a, b, available].map(|disks| number(disks, 0, ""));
        let description = format!("{one}: {text_a}; {other}: {text_b}; disks available: {text_available}.");
        let about = About::new(format!("lab-01-{key}"), format!("Disks needed for {key}"), description);
        // Use the same scale for all three charts, unless a bar would overflow it.
        let largest = a.max(b).max(available) * 1.05;
        Bars::new(about, "")
            .bar(one, a)
            .bar_b(other, b)
            .limit("disks available", available)
            .end(largest.max(200.0))
    }

    fn over_time(&self) -> TimeSeries {
        let about = About::new(
            "lab-01-over-time",
            "p99 read latency over time, for both designs",
            "Each design has one line, which shows the p99 latency of the reads that arrived in each 0.5 s window.",
        );
        let mut figure = TimeSeries::new(about, "p99 read latency", "ms").log();
        for side in &self.sides {
            figure = figure.line(side.names.legend, over_time(side.run.slices(), 0.99));
        }
        let Some(name) = self.shaded else { return figure };
        let ends = |phase: usize| self.sides[0].pod.phases[phase].until.as_secs();
        let phase = self.reported.phase;
        figure.shade(ends(phase - 1), ends(phase), name)
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, (side, t)) in self.sides.iter().zip(totals).enumerate() {
            let column = Column { index: i, key: side.names.key, name: side.names.label };
            let (pod, ms) = (&side.pod, |q| t.latencies.quantile(q).as_ms());
            let index_gb = (pod.world.index(&pod.choice).as_gb() * 10.0).round() / 10.0;
            facts.extend([
                column.fact(
                    Axis::Performance,
                    Fact::new("p50", "Median read latency", ms(0.5), "ms", 0),
                ),
                column.fact(
                    Axis::Performance,
                    Fact::new("p99", "p99 read latency", ms(0.99), "ms", 0),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("busy", "Disk utilisation", t.utilisation() * 100.0, "%", 0),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("per_read", "Disk operations per read", t.operations_per_read(), "", 2),
                ),
                column.fact(
                    Axis::Failure,
                    Fact::new("readable", "Read success rate", t.readable() * 100.0, "%", 1),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("price", "Price ($)", pod.world.price(&pod.choice).0, "", 0),
                ),
                column.fact(
                    Axis::Cost,
                    Fact::new("index", "Metadata per machine (GB)", index_gb, "", 1),
                ),
            ]);
        }
        facts
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let when = &self.reported.when;
        if totals.iter().any(|t| t.latencies.is_empty()) {
            return format!("{when}, there are no completed reads to compare yet.");
        }
        let [first, second] = [0, 1].map(|i| self.describe(i, &totals[i]));
        format!("{when}, {first}. By comparison, {second}.")
    }

    fn describe(&self, i: usize, t: &Totals) -> String {
        let success = number(t.readable() * 100.0, 1, "%");
        let (success, qualifier) = match t.readable() {
            ..0.9995 => (
                format!("had a read success rate of {success} and "),
                " for successful reads",
            ),
            _ => (String::new(), ""),
        };
        format!(
            "{} {success}averaged {} disk operations per read at {} disk utilisation, with a median latency of {} \
                 and a p99 of {}{qualifier}",
            self.sides[i].names.subject,
            number(t.operations_per_read(), 2, ""),
            number(t.utilisation() * 100.0, 0, "%"),
            latency(t, 0.5),
            latency(t, 0.99),
        )
    }

    fn table(&self, totals: &[Totals; 2], needs: &[Needs; 2]) -> Table {
        let both = |name: &str, [a, b]: [String; 2]| vec![name.to_owned(), a, b];
        let row = |name: &str, f: &dyn Fn(&Totals) -> String| both(name, totals.each_ref().map(f));
        let need = |name: &str, f: fn(&Needs) -> f64| both(name, needs.each_ref().map(|d| number(f(d), 1, "")));
        let price = |s: &Side| number(s.pod.world.price(&s.pod.choice).0, 0, "");
        Table {
            caption: self.reported.caption.clone(),
            head: both("", self.sides.each_ref().map(|s| s.names.legend.into())),
            rows: vec![
                row("reads", &|t| number(t.reads as f64, 0, "")),
                row("disk operations per read", &|t| number(t.operations_per_read(), 2, "")),
                row("disk utilisation", &|t| number(t.utilisation() * 100.0, 0, "%")),
                row("median latency of successful reads", &|t| latency(t, 0.5)),
                row("p99 latency of successful reads", &|t| latency(t, 0.99)),
                row("read success rate", &|t| number(t.readable() * 100.0, 1, "%")),
                both(
                    "replicas per image",
                    self.sides
                        .each_ref()
                        .map(|s| s.pod.choice.copies.min(s.pod.choice.machines).to_string()),
                ),
                both("disks available", self.disks().map(|disks| number(disks, 0, ""))),
                need("disks needed for space", |d| d.space),
                need("disks needed for operations", |d| d.operations),
                need("disks needed for memory", |d| d.memory),
                both("price ($)", self.sides.each_ref().map(price)),
            ],
        }
    }
}

/// Formats the read latency at a quantile.
fn latency(t: &Totals, quantile: f64) -> String {
    if t.latencies.is_empty() {
        "no reads completed".into()
    } else {
        number(t.latencies.quantile(quantile).as_ms(), 0, "ms")
    }
}
