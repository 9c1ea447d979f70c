//! Two ways to run a log under one schedule, side by side: what the lab and a replay draw.

use super::system::schedules::{Blow, What};
use super::system::{Fate, SystemRun, Totals, WRITES};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, Lanes, Tone, number};
use sim::{Time, secs};

struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two logs and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
}

side_by_side!(|pair| WRITES + pair.sides[0].run.setup.patience, |s| s.name, |s| s.name);

const BROKERS: [&str; 3] = ["broker A", "broker B", "broker C"];
/// What can go wrong with a record, and what that is called.
const HARMS: [(Fate, &str, Tone); 3] = [
    (Fate::Lost, "lost", Tone::Fail),
    (Fate::Refused, "timed out", Tone::Perf),
    (Fate::Doubled, "duplicated", Tone::Cost),
];

/// What became of the records of a run, in words.
pub(super) fn harms(totals: &Totals) -> String {
    let [lost, refused, doubled] = HARMS.map(|(fate, ..)| number(totals.each(fate), 0, ""));
    let records = |count: &str| if count == "1" { "record" } else { "records" };
    let were = |count: &str| if count == "1" { "was" } else { "were" };
    format!(
        "{lost} acknowledged {} {} lost, {doubled} {} duplicated, and {refused} {} timed out",
        records(&lost),
        were(&lost),
        were(&doubled),
        records(&refused)
    )
}

impl Side {
    /// Who led, what went wrong, and which records it cost.
    fn timeline(&self, about: About) -> Lanes {
        let (system, now) = (&self.run.setup, self.run.now().min(WRITES));
        let brokers = system.settings.replicas.clamp(1, 3) as usize;
        let names = BROKERS[..brokers].iter().chain(&["records"]);
        let mut lanes = names.fold(Lanes::new(about).range(0.0, WRITES.as_secs()), |lanes, name| {
            lanes.lane(*name)
        });
        let begun = |blow: &&Blow| blow.broker < brokers && blow.from <= now;
        let blows = || system.blows.iter().filter(begun);
        for (i, &(from, leader)) in self.run.leaders().iter().enumerate() {
            let Some(leader) = leader else { continue };
            let next = self.run.leaders().get(i + 1).map_or(now, |(at, _)| *at);
            let ends = blows().filter(|b| {
                b.broker == leader && b.from > from && !matches!(b.what, What::AnswersLost | What::Restarts)
            });
            let until = ends.map(|blow| blow.from).fold(next, Time::min);
            lanes = lanes.bar(leader, from.as_secs(), until.as_secs(), Tone::A, "leader");
        }
        for blow in blows() {
            let (from, until) = (blow.from.as_secs(), blow.until.min(now).as_secs());
            let bar = |lanes: Lanes, label| lanes.bar(blow.broker, from, until, Tone::Plain, label);
            lanes = match blow.what {
                What::Crashes => bar(lanes, "down"),
                What::Hangs => bar(lanes, "hung"),
                What::LosesPower => bar(lanes, "no power"),
                What::Burns => bar(lanes, "destroyed"),
                What::AnswersLost => lanes.shade(from, until, "acks lost"),
                What::Restarts => lanes.event(from, "producer restarts"),
            };
        }
        let records = self.run.records();
        for (fate, word, tone) in HARMS {
            let written: Vec<Time> = records.iter().filter(|r| r.1 == fate).map(|r| r.0).collect();
            for stretch in written.chunk_by(|a, b| *b - *a < secs(3)) {
                let (from, until) = (stretch[0].as_secs(), stretch[stretch.len() - 1].as_secs());
                let label = format!("{} {word}", number(stretch.len() as f64, 0, ""));
                lanes = lanes.bar(brokers, from, until.max(from + 0.5), tone, label);
            }
        }
        lanes
    }
}

impl Pair {
    /// Both runs, each with its name.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2]) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }) }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        let says = [0, 1].map(|i| format!("With “{}”, {}.", self.sides[i].name, harms(&totals[i])));
        let draw = |(i, key): (usize, &'static str)| {
            let (side, name) = (&self.sides[i], self.sides[i].name);
            let title = format!("Broker timeline for “{name}”");
            let about = About::new(format!("lab-10-{key}"), title, &says[i]);
            let caption = format!(
                "Leaders, faults and record outcomes with “{name}”. Records are plotted at the time they were written."
            );
            Drawn::new(key, caption, side.timeline(about))
        };
        View {
            charts: ["first", "second"].into_iter().enumerate().map(draw).collect(),
            facts: self.facts(&totals),
            table: self.table(&totals),
            summary: says.join(" "),
        }
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, (key, t)) in ["chosen", "other"].into_iter().zip(totals).enumerate() {
            measured! { facts, i, key, self.sides[i].name;
                Failure "lost" "Acknowledged records lost" => t.each(Fate::Lost), "", 0;
                Failure "refused" "Records timed out" => t.each(Fate::Refused), "", 0;
                Failure "there" "Records timed out but in the log" => t.there_anyway as f64, "", 0;
                Cost "doubled" "Records duplicated" => t.each(Fate::Doubled), "", 0;
                Performance "p50" "Median ack latency" => t.times.quantile(0.5).as_ms(), "ms", 0;
                Performance "p99" "p99 ack latency" => t.times.quantile(0.99).as_ms(), "ms", 0;
            }
        }
        facts
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let row = |(fate, word): (Fate, &str)| {
            let [a, b] = totals.each_ref().map(|t| number(t.each(fate), 0, ""));
            vec![word.into(), a, b]
        };
        let fates = [(Fate::Kept, "stored")]
            .into_iter()
            .chain(HARMS.map(|(fate, word, _)| (fate, word)));
        Table {
            caption: "Records by outcome".into(),
            head: ["", self.sides[0].name, self.sides[1].name].map(String::from).into(),
            rows: fates.map(row).collect(),
        }
    }
}
