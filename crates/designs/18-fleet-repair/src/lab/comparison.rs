//! Presents two controllers on the same faults, for the lab and for replays.

use crate::model::policy::Answer;
use crate::model::system::{Fault, Minute, NEEDED, NODES, Outcome, System, SystemRun, in_minutes};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::format::{counted, grouped};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, TimeSeries};

/// The maximum number of points in a line.
const MAX_POINTS: usize = 250;

/// The two runs being compared.
pub struct Pair {
    sides: [Side<SystemRun>; 2],
    system: System,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides
            .each_mut()
            .map(|side| &mut side.run.simulation as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(
            self.sides.each_ref().map(|side| side.run.simulation.now()),
            self.system.end(),
        )
    }

    fn view(&self) -> View {
        let top = 1.05 * NODES as f64;
        let serving = self
            .plot("serving", "nodes serving", |m| m.serving)
            .limit("needed", NEEDED.into());
        let passing = self.plot("passing", "nodes passing checks", |m| m.passing);
        let replaced = self.plot("replaced", "replacements", |m| m.replacements);
        let lost = self.plot("lost", "shards lost", |m| m.lost);
        View {
            summary: self.summary(),
            charts: vec![
                Chart::new(
                    "serving",
                    "The nodes that are serving users, whatever their checks say.",
                    serving.range(0.0, top),
                ),
                Chart::new(
                    "passing",
                    "The nodes that pass their health checks, which is what the controller sees.",
                    passing.range(0.0, top),
                ),
                Chart::new("replaced", "The replacements started so far.", replaced),
                Chart::new("lost", "The shards that have lost all three replicas.", lost),
            ],
            facts: [0, 1].into_iter().flat_map(|index| self.facts(index)).collect(),
            table: self.table(),
        }
    }

    fn replay_layout(&self) -> Layout {
        let lost_data = self.sides[0].run.outcome().latest().lost > 0;
        Layout::new(self.sides.each_ref().map(describe)).lead_with(if lost_data { "lost" } else { "serving" })
    }
}

impl Pair {
    /// Starts two controllers, each with the name that readers see.
    pub fn new(sides: [(&'static str, Answer); 2], system: &System, seed: u64) -> Pair {
        let sides = sides.map(|(name, policy)| Side { name, run: SystemRun::new(system, policy, seed) });
        Pair { sides, system: system.clone() }
    }

    fn summary(&self) -> String {
        join_summaries(self.sides.each_ref().map(describe))
    }

    fn plot(&self, key: &str, quantity: &str, value: fn(&Minute) -> u32) -> TimeSeries {
        let about = About::new(
            format!("lab-18-{key}"),
            format!("The number of {quantity} over time"),
            self.summary(),
        );
        let step = (in_minutes(self.system.end()) as usize).div_ceil(MAX_POINTS);
        let mut figure = TimeSeries::new(about, quantity, "").minutes("time (min)");
        for Side { name, run } in &self.sides {
            let minutes = run.outcome().minutes.iter().enumerate().step_by(step);
            figure = figure.line(*name, minutes.map(|(at, minute)| (at as f64, value(minute).into())));
        }
        let (start, spread) = (in_minutes(self.system.start()), in_minutes(self.system.spread_over));
        let until = |duration: f64| (start + duration).min(in_minutes(self.system.end()));
        match self.system.incident {
            None => figure,
            Some(Fault::Partitioned) => {
                let duration = spread + in_minutes(self.system.partition_lasts);
                figure.shade(start, until(duration), "partition")
            }
            Some(_) if spread > 0.0 => figure.shade(start, until(spread), "incident spreads"),
            Some(_) => figure.mark(start, "incident"),
        }
    }

    fn facts(&self, index: usize) -> Vec<Fact> {
        let Side { name, run } = &self.sides[index];
        let (outcome, totals) = (run.outcome(), run.outcome().latest());
        let fact =
            |axis, key, label, value, unit| Column::new(index, name).fact(axis, Fact::new(key, label, value, unit, 0));
        let mut facts = vec![
            fact(Axis::Cost, "replaced", "Replacements", totals.replacements.into(), ""),
            fact(Axis::Cost, "rebooted", "Reboots", totals.reboots.into(), ""),
            fact(
                Axis::Performance,
                "down",
                "Peak nodes down",
                outcome.peak_down().into(),
                "",
            ),
            fact(
                Axis::Performance,
                "short",
                "Time below 150 nodes",
                outcome.minutes_short().into(),
                "min",
            ),
            fact(
                Axis::Performance,
                "downtime",
                "Downtime",
                outcome.downtime(),
                "node-hours",
            ),
            fact(Axis::Failure, "lost", "Shards lost", totals.lost.into(), ""),
        ];
        if let Some(fault) = self.system.incident {
            // After a bad update, a repaired node may pass a check, but it always hangs again.
            let recovery = outcome.recovery.filter(|_| fault != Fault::BadUpdate);
            let time = in_minutes(recovery.unwrap_or(run.simulation.now() - self.system.start()));
            let label = "Recovery time of the affected nodes";
            let row = fact(Axis::Failure, "recovery", label, time, "min").short("Recovery time");
            facts.push(row.note(if recovery.is_some() { "" } else { "not within" }));
        }
        facts
    }

    fn table(&self) -> Table {
        let latest = self
            .sides
            .each_ref()
            .map(|side| side.run.outcome())
            .map(Outcome::latest);
        results_table(
            "The fleet in the latest minute",
            self.names(),
            &latest,
            &[
                ("nodes serving", &|m| grouped(m.serving.into())),
                ("nodes passing checks", &|m| grouped(m.passing.into())),
                ("nodes being repaired", &|m| grouped(m.repairing.into())),
                ("failed repairs so far", &|m| grouped(m.failed_repairs.into())),
            ],
        )
    }
}

fn describe(Side { name, run }: &Side<SystemRun>) -> String {
    let totals = run.outcome().latest();
    let replaced = counted(totals.replacements.into(), "replacement");
    let down = counted(run.outcome().peak_down().into(), "node");
    let lost = counted(totals.lost.into(), "shard");
    let shortage = match run.outcome().minutes_short() {
        0 => String::new(),
        minutes => format!(
            " It was below {NEEDED} serving nodes for {} min.",
            grouped(minutes.into())
        ),
    };
    format!("With “{name}”, the fleet had {replaced}, lost {lost} and had {down} down at the peak.{shortage}")
}
