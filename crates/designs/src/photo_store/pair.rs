//! Two pods on the same reads, side by side: what the lab and a replay draw.

use super::sizing::{DISKS, Needs};
use super::system::{Pod, PodRun, SLOW, Totals};
use crate::beside::side_by_side;
pub(super) use crate::beside::{Names, Reported};
use crate::lab::{Drawn, Fact, Table, View, measured};
use crate::slices::{SLICE, Slice, over_time};
use figures::{About, Bars, TimeSeries, number};
use sim::Time;

/// One pod and its run.
struct Side {
    names: Names,
    pod: Pod,
    run: PodRun,
}

/// Two pods and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    reported: Reported,
    /// What the phase that is reported on is called where it is shaded in what is drawn over time.
    pub(super) shaded: Option<&'static str>,
}

side_by_side!(
    |pair| pair.sides[0].pod.phases.last().map_or(Time::ZERO, |phase| phase.until),
    |s| s.names.legend,
    |s| s.names.label
);

impl Pair {
    /// Sets both runs up.
    pub(super) fn new(sides: [(Names, Pod); 2], reported: Reported, seed: u64) -> Pair {
        let sides = sides.map(|(names, pod)| {
            let run = PodRun::new(&pod, seed).with_slices();
            Side { names, pod, run }
        });
        Pair { sides, reported, shaded: None }
    }

    /// What was measured in a phase, on both sides.
    pub(super) fn totals(&self, phase: usize) -> [Totals; 2] {
        self.sides.each_ref().map(|s| s.run.totals_of(phase))
    }

    /// Seconds from the end of a phase to the end of the last slice in which reads were slow, on both sides; none is 0.
    pub(super) fn slow_after(&self, phase: usize) -> [f64; 2] {
        self.sides.each_ref().map(|s| {
            let end = s.pod.phases[phase].until.as_secs();
            let slow = |slice: &Slice| slice.quantile_ms(0.5).is_some_and(|ms| ms > SLOW.as_ms());
            let last = s.run.slices().iter().rposition(slow);
            last.map_or(0.0, |i| ((i + 1) as f64 * SLICE.as_secs() - end).max(0.0))
        })
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.totals(self.reported.phase);
        let needs = self.sides.each_ref().map(|s| s.pod.world.disks(&s.pod.choice));
        let need = |key, caption, disks: fn(&Needs) -> f64| {
            let needs = needs.each_ref().map(disks);
            Drawn::new(key, caption, self.bars(key, needs))
        };
        let drawn = vec![
            Drawn::new(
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
            charts: drawn,
            facts: self.facts(&totals),
            table: self.table(&totals, &needs),
        }
    }

    /// Disks that are there, on each side.
    fn disks(&self) -> [f64; 2] {
        let machines = self
            .sides
            .each_ref()
            .map(|s| s.pod.choice.machines.saturating_sub(s.pod.lost));
        machines.map(|machines| f64::from(machines * DISKS))
    }

    fn bars(&self, key: &str, [a, b]: [f64; 2]) -> Bars {
        let [one, other] = self.sides.each_ref().map(|s| s.names.legend);
        let [there, _] = self.disks();
        let [told_a, told_b, told_there] = [a, b, there].map(|disks| number(disks, 0, ""));
        let told = format!("{one}: {told_a}; {other}: {told_b}; disks available: {told_there}.");
        let about = About::new(format!("lab-01-{key}"), format!("Disks needed for {key}"), told);
        // One scale for the three figures, unless a need is far beyond it.
        let most = a.max(b).max(there) * 1.05;
        Bars::new(about, "")
            .bar(one, a)
            .bar_b(other, b)
            .limit("disks available", there)
            .end(most.max(200.0))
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
            let Names { key, label, .. } = side.names;
            let (pod, ms) = (&side.pod, |q| t.times.quantile(q).as_ms());
            let held = (pod.world.index(&pod.choice).as_gb() * 10.0).round() / 10.0;
            measured! { facts, i, key, label;
                Performance "p50" "Median read latency" => ms(0.5), "ms", 0;
                Performance "p99" "p99 read latency" => ms(0.99), "ms", 0;
                Cost "busy" "Disk utilisation" => t.busy() * 100.0, "%", 0;
                Cost "per_read" "Disk operations per read" => t.per_read(), "", 2;
                Failure "readable" "Read success rate" => t.readable() * 100.0, "%", 1;
                Cost "price" "Price ($)" => pod.world.price(&pod.choice).0, "", 0;
                Cost "index" "Metadata per machine (GB)" => held, "", 1;
            }
        }
        facts
    }

    fn summary(&self, totals: &[Totals; 2]) -> String {
        let when = &self.reported.when;
        if totals.iter().any(|t| t.times.is_empty()) {
            return format!("{when}, there are no completed reads to compare yet.");
        }
        let says = |i: usize| {
            let t = &totals[i];
            let found = number(t.readable() * 100.0, 1, "%");
            let (found, of_them) = match t.readable() {
                ..0.9995 => (
                    format!("had a read success rate of {found} and "),
                    " for successful reads",
                ),
                _ => (String::new(), ""),
            };
            format!(
                "{} {found}averaged {} disk operations per read at {} disk utilisation, with a median latency of {} and a p99 of {}{of_them}",
                self.sides[i].names.subject,
                number(t.per_read(), 2, ""),
                number(t.busy() * 100.0, 0, "%"),
                within(t, 0.5),
                within(t, 0.99),
            )
        };
        format!("{when}, {}. By comparison, {}.", says(0), says(1))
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
                row("disk operations per read", &|t| number(t.per_read(), 2, "")),
                row("disk utilisation", &|t| number(t.busy() * 100.0, 0, "%")),
                row("median latency of successful reads", &|t| within(t, 0.5)),
                row("p99 latency of successful reads", &|t| within(t, 0.99)),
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

/// The time within which a share of the reads had their bytes, in words.
fn within(t: &Totals, share: f64) -> String {
    match t.times.is_empty() {
        true => "no reads completed".into(),
        false => number(t.times.quantile(share).as_ms(), 0, "ms"),
    }
}
