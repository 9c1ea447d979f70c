//! Presents two runbooks under the same conditions, for the lab and for replays.

use crate::model::policy::Step;
use crate::model::system::{
    Db, Ending, Event, HORIZON, Part, SERVERS, Sample, Script, System, SystemRun, in_hours, minutes,
};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::format::{counted, grouped};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, TimeSeries};
use sim::{Time, secs};

/// The two runs being compared.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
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
        progress_until(self.sides.each_ref().map(|side| side.run.simulation.now()), HORIZON)
    }

    fn view(&self) -> View {
        let chart = |key, quantity, caption, value| Chart::new(key, caption, self.whole_run(key, quantity, value));
        View {
            summary: self.summary(),
            charts: vec![
                Chart::new(
                    "servers",
                    "The servers that still send their writes to the old database.",
                    self.switch(),
                ),
                chart(
                    "backlog",
                    "writes in the backlog",
                    "The writes that replication has yet to apply.",
                    |s| s.backlog,
                ),
                chart(
                    "missing",
                    "missing writes",
                    "The acknowledged writes that were late or lost.",
                    Sample::missing,
                ),
                chart(
                    "failed",
                    "failed writes",
                    "The writes that ran out of retries or were aborted.",
                    |s| s.failed,
                ),
            ],
            facts: [0, 1].into_iter().flat_map(|index| self.facts(index)).collect(),
            table: self.table(),
        }
    }

    fn replay_layout(&self) -> Layout {
        let outcome = self.sides[0].run.outcome();
        let rolls_back = outcome.first(Event::RollbackOrdered).is_some();
        let chart = match outcome.ending {
            Some(Ending::Stuck | Ending::GaveUp) => "backlog",
            _ if !rolls_back => "servers",
            _ if outcome.peak_missing() > 0.0 => "missing",
            _ if outcome.latest().failed > 0.0 => "failed",
            _ => "backlog",
        };
        Layout::new(self.sides.each_ref().map(describe)).lead_with(chart)
    }
}

impl Pair {
    /// Starts two runbooks, each with the name that readers see.
    pub(crate) fn new(sides: [(&'static str, Script); 2], system: &System) -> Pair {
        Pair::of_runs(sides.map(|(name, script)| (name, SystemRun::new(system, script))))
    }

    /// Compares two runs whose conditions may differ.
    pub(crate) fn of_runs(runs: [(&'static str, SystemRun); 2]) -> Pair {
        Pair { sides: runs.map(|(name, run)| Side { name, run }) }
    }

    fn summary(&self) -> String {
        join_summaries(self.sides.each_ref().map(describe))
    }

    fn figure(&self, key: &str, quantity: &str) -> TimeSeries {
        let title = format!("The number of {quantity} over time");
        TimeSeries::new(About::new(format!("lab-19-{key}"), title, self.summary()), quantity, "")
    }

    /// If both runs roll back, charts start at the cutover, because the copy's backlog would dwarf everything after it.
    fn chart_start(&self) -> Time {
        let [first, second] = self.sides.each_ref().map(|side| {
            let outcome = side.run.outcome();
            outcome
                .first(Event::RollbackOrdered)
                .and(outcome.first(Event::SwitchBegan))
        });
        first.min(second).unwrap_or(Time::ZERO)
    }

    fn whole_run(&self, key: &str, quantity: &str, value: fn(&Sample) -> f64) -> TimeSeries {
        let mut figure = self.figure(key, quantity).hours("time (h)");
        let start = self.chart_start();
        for Side { name, run } in &self.sides {
            let samples = run.outcome().samples.iter().filter(|sample| sample.at >= start);
            figure = figure.line(*name, samples.map(|sample| (in_hours(sample.at), value(sample))));
        }
        // The animation starts at the shaded interval, and takes its speed from it.
        let Side { name, run } = &self.sides[0];
        match run.outcome().first(Event::SwitchBegan).zip(run.outcome().moved_at()) {
            Some((from, to)) => figure.shade(in_hours(from), in_hours(to), format!("cutover: {name}")),
            None => figure,
        }
    }

    /// The runbooks get there hours apart, so each line starts when its own writes begin to move.
    fn switch(&self) -> TimeSeries {
        let mut figure = self.figure("servers", "servers on the old database");
        for Side { name, run } in &self.sides {
            let began = run.outcome().first(Event::SwitchBegan);
            let point = |after: Time| {
                Some((
                    after.as_secs() / 60.0,
                    run.outcome().at(began? + after).servers[Db::Old] as f64,
                ))
            };
            figure = figure.line(*name, (0..=140).map(|step| secs(15) * step).filter_map(point));
        }
        figure
            .across("time into the cutover (min)")
            .range(0.0, 1.05 * SERVERS as f64)
    }

    fn facts(&self, index: usize) -> Vec<Fact> {
        let Side { name, run } = &self.sides[index];
        let (outcome, totals) = (run.outcome(), run.outcome().latest());
        let fact =
            |axis, key, label, value, unit| Column::new(index, name).fact(axis, Fact::new(key, label, value, unit, 0));
        let note = |time: Option<Time>| if time.is_some() { "" } else { "not within" };
        let in_hours =
            |key, label, time| Column::new(index, name).fact(Axis::Cost, Fact::new(key, label, in_hours(time), "h", 1));

        let copy = outcome.duration_of(|step| step == Step::CopyRows);
        let catch_up = outcome.duration_of(|step| matches!(step, Step::WaitForBacklog(_)));
        let ready = outcome.first(Event::Finished(Part::Cutover));
        let later = outcome
            .first(Event::SwitchBegan)
            .map_or(totals, |began| outcome.at(began + minutes(5)));
        let still_old = 100.0 * later.servers[Db::Old] as f64 / SERVERS as f64;
        let mut facts = vec![
            fact(Axis::Cost, "cost", "Cost", totals.cost, "$"),
            in_hours("ready", "Time to cutover", ready.unwrap_or(totals.at)).note(note(ready)),
            in_hours("copy", "Copy time", copy.unwrap_or(totals.at)).note(note(copy)),
            fact(
                Axis::Performance,
                "latency",
                "Highest mean latency",
                outcome.peak_latency_ms(),
                "ms",
            ),
            fact(Axis::Performance, "paused", "Total pause", totals.paused, "s"),
            fact(
                Axis::Performance,
                "still_old",
                "Sent to the old database after 5 min",
                still_old,
                "%",
            ),
            fact(Axis::Performance, "failed", "Failed writes", totals.failed.round(), ""),
            fact(
                Axis::Failure,
                "missing",
                "Missing writes",
                outcome.peak_missing().round(),
                "",
            ),
        ];
        facts.extend(catch_up.map(|time| in_hours("catch_up", "Catch-up time", time)));
        if let Some(ordered) = outcome.first(Event::RollbackOrdered) {
            let time = outcome.rollback_time();
            let seconds = time.unwrap_or(totals.at - ordered).as_secs();
            facts.push(fact(Axis::Failure, "rollback", "Rollback time", seconds, "s").note(note(time)));
        }
        facts
    }

    fn table(&self) -> Table {
        results_table(
            "The migration so far",
            self.names(),
            &self.sides.each_ref().map(|side| side.run.outcome()),
            &[
                ("writes that arrived late", &|outcome| {
                    grouped(outcome.latest().late.round() as u64)
                }),
                ("writes that never arrived", &|outcome| {
                    grouped(outcome.latest().lost.round() as u64)
                }),
                ("timeouts", &|outcome| outcome.timeouts().to_string()),
            ],
        )
    }
}

fn describe(Side { name, run }: &Side<SystemRun>) -> String {
    let totals = run.outcome().latest();
    let missing = counted(run.outcome().peak_missing().round() as u64, "missing write");
    let failed = counted(totals.failed.round() as u64, "failed write");
    let ending = match run.outcome().ending {
        _ if run.outcome().used_before_copy().is_some() => " The new database took writes before it had the rows.",
        None | Some(Ending::Completed) => "",
        Some(Ending::GaveUp) => " Every attempt timed out.",
        Some(Ending::Stuck) => " It was still waiting after ten days.",
        Some(Ending::NoWayBack) => " The old database was deleted before the rollback was ordered.",
    };
    format!("With “{name}”, the migration had {missing} and {failed}.{ending}")
}
