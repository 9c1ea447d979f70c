//! Presents two logs under the same fault schedule, for the lab and for replays.

use crate::model::system::schedules::{FaultKind, ScheduledFault};
use crate::model::system::{Fate, SystemRun, Totals, WRITES};
use design_kit::comparison::{Side, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Lanes, Tone, number};
use sim::{Time, secs};

/// Two logs, run under the same faults.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
}

const BROKERS: [&str; 3] = ["broker A", "broker B", "broker C"];
/// The bad outcomes for a record, with their labels and colours.
const BAD_OUTCOMES: [(Fate, &str, Tone); 3] = [
    (Fate::Lost, "lost", Tone::Fail),
    (Fate::TimedOut, "timed out", Tone::Perf),
    (Fate::Duplicated, "duplicated", Tone::Cost),
];

/// Describes the bad outcomes of an average run.
pub(crate) fn describe_outcomes(totals: &Totals) -> String {
    let [lost, timed_out, duplicated] = BAD_OUTCOMES.map(|(fate, ..)| number(totals.per_run(fate), 0, ""));
    let records = |count: &str| if count == "1" { "record" } else { "records" };
    let were = |count: &str| if count == "1" { "was" } else { "were" };
    format!(
        "{lost} acknowledged {} {} lost, {duplicated} {} duplicated, and {timed_out} {} timed out",
        records(&lost),
        were(&lost),
        were(&duplicated),
        records(&timed_out)
    )
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        let end = WRITES + self.sides[0].run.system.delivery_timeout;
        progress_until(self.sides.each_ref().map(|side| side.run.now()), end)
    }

    fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let summaries = self.summaries(&totals);
        let draw = |(i, key): (usize, &'static str)| {
            let (side, name) = (&self.sides[i], self.sides[i].name);
            let title = format!("Broker timeline for “{name}”");
            let about = About::new(format!("lab-10-{key}"), title, &summaries[i]);
            let caption = format!(
                "Leaders, faults and record outcomes with “{name}”. Records are plotted at the time they were written."
            );
            Chart::new(key, caption, timeline(&side.run, about))
        };
        View {
            charts: ["first", "second"].into_iter().enumerate().map(draw).collect(),
            facts: self.facts(&totals),
            table: self.table(&totals),
            summary: summaries.join(" "),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals))
            .own_charts(0, &["first"])
            .own_charts(1, &["second"])
    }
}

impl Pair {
    pub(crate) fn new(sides: [Side<SystemRun>; 2]) -> Pair {
        Pair { sides }
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| format!("With “{}”, {}.", self.sides[i].name, describe_outcomes(&totals[i])))
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, t) in totals.iter().enumerate() {
            let column = Column::new(i, self.sides[i].name);
            let fact = Fact::new("lost", "Acknowledged records lost", t.per_run(Fate::Lost), "", 0);
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new("refused", "Records timed out", t.per_run(Fate::TimedOut), "", 0);
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new(
                "there",
                "Records timed out but in the log",
                t.stored_after_timeout as f64,
                "",
                0,
            );
            facts.push(column.fact(Axis::Failure, fact));
            let fact = Fact::new("doubled", "Records duplicated", t.per_run(Fate::Duplicated), "", 0);
            facts.push(column.fact(Axis::Cost, fact));
            let fact = Fact::new(
                "p50",
                "Median ack latency",
                t.ack_latencies.quantile(0.5).as_ms(),
                "ms",
                0,
            );
            facts.push(column.fact(Axis::Performance, fact));
            let fact = Fact::new(
                "p99",
                "p99 ack latency",
                t.ack_latencies.quantile(0.99).as_ms(),
                "ms",
                0,
            );
            facts.push(column.fact(Axis::Performance, fact));
        }
        facts
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let row = |(fate, word): (Fate, &str)| {
            let [a, b] = totals.each_ref().map(|t| number(t.per_run(fate), 0, ""));
            vec![word.into(), a, b]
        };
        let fates = [(Fate::Stored, "stored")]
            .into_iter()
            .chain(BAD_OUTCOMES.map(|(fate, word, _)| (fate, word)));
        Table {
            caption: "Records by outcome".into(),
            head: ["", self.sides[0].name, self.sides[1].name].map(String::from).into(),
            rows: fates.map(row).collect(),
        }
    }
}

/// Draws a run's leaders, faults and affected records.
fn timeline(run: &SystemRun, about: About) -> Lanes {
    let (system, now) = (&run.system, run.now().min(WRITES));
    let brokers = system.settings.replicas.clamp(1, 3) as usize;
    let names = BROKERS[..brokers].iter().chain(&["records"]);
    let mut lanes = names.fold(Lanes::new(about).range(0.0, WRITES.as_secs()), |lanes, name| {
        lanes.lane(*name)
    });
    let begun = |fault: &&ScheduledFault| fault.broker < brokers && fault.from <= now;
    let faults = || system.faults.iter().filter(begun);
    for (i, &(from, leader)) in run.leaders().iter().enumerate() {
        let Some(leader) = leader else { continue };
        let next = run.leaders().get(i + 1).map_or(now, |(at, _)| *at);
        let ends = faults().filter(|b| {
            b.broker == leader && b.from > from && !matches!(b.kind, FaultKind::AcksLost | FaultKind::Restarts)
        });
        let until = ends.map(|fault| fault.from).fold(next, Time::min);
        lanes = lanes.bar(leader, from.as_secs(), until.as_secs(), Tone::A, "leader");
    }
    for fault in faults() {
        let (from, until) = (fault.from.as_secs(), fault.until.min(now).as_secs());
        let bar = |lanes: Lanes, label| lanes.bar(fault.broker, from, until, Tone::Plain, label);
        lanes = match fault.kind {
            FaultKind::Crashes => bar(lanes, "down"),
            FaultKind::Hangs => bar(lanes, "hung"),
            FaultKind::LosesPower => bar(lanes, "no power"),
            FaultKind::Destroyed => bar(lanes, "destroyed"),
            FaultKind::AcksLost => lanes.shade(from, until, "acks lost"),
            FaultKind::Restarts => lanes.event(from, "producer restarts"),
        };
    }
    let records = run.records();
    for (fate, word, tone) in BAD_OUTCOMES {
        let written: Vec<Time> = records.iter().filter(|r| r.1 == fate).map(|r| r.0).collect();
        for burst in written.chunk_by(|a, b| *b - *a < secs(3)) {
            let (from, until) = (burst[0].as_secs(), burst[burst.len() - 1].as_secs());
            let label = format!("{} {word}", number(burst.len() as f64, 0, ""));
            lanes = lanes.bar(brokers, from, until.max(from + 0.5), tone, label);
        }
    }
    lanes
}
