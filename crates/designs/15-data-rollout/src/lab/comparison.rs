//! Presents two plans for the same change and fleet, for the lab and for replays.

use crate::model::system::{Outcome, System, SystemRun, in_hours};
use design_kit::comparison::{Side, progress_until};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, TimeSeries, number};
use sim::Time;

/// Two plans, run on the same change and fleet.
pub(crate) struct Pair {
    sides: [Side<SystemRun>; 2],
    system: System,
}

/// The maximum number of points in a line.
const MAX_POINTS: usize = 240;
/// How many minutes the second figure shows, starting at the first failure.
const DETAIL_MINUTES: usize = 120;

/// The number of decimal places to print for an amount of harm.
fn digits(harm: f64) -> usize {
    match harm {
        h if h >= 10.0 => 0,
        h if h >= 1.0 => 1,
        h if h >= 0.01 || h == 0.0 => 2,
        _ => 3,
    }
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.sides.each_mut().map(|side| &mut *side.run as &mut dyn Playable)
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.sides.each_ref().map(|side| side.run.now()), self.system.end)
    }

    fn view(&self) -> View {
        View {
            summary: self.summary(),
            charts: vec![
                Chart::new(
                    "exposed",
                    "The share of the fleet that has the change, from the start of the first stage.",
                    self.exposed(),
                ),
                Chart::new(
                    "failing",
                    "The share of all requests that fail because of the change. Each plan's line starts at its own \
                     first failed request.",
                    self.failing(),
                ),
            ],
            facts: self.facts(),
            table: self.table(),
        }
    }

    fn replay_layout(&self) -> Layout {
        Layout::new(self.sides.each_ref().map(|side| self.describe(side)))
    }
}

impl Pair {
    /// Takes two runs of a system, each with the name of its plan.
    pub(crate) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    fn describe(&self, Side { name, run }: &Side<SystemRun>) -> String {
        let o = run.outcome();
        let after = |t| number(in_hours(t), 1, "h");
        let done = match o.completed_at {
            Some(done) if done == Time::ZERO => "the change reached every machine immediately".into(),
            Some(done) => format!("the change reached every machine after {}", after(done)),
            None => "the change has not reached every machine".into(),
        };
        let mut description = format!("With “{name}”, {done}");
        if let Some(at) = o.stopped {
            let who = if o.stopped_by_policy {
                "the plan"
            } else {
                "the on-call engineer"
            };
            description += &format!("; {who} stopped it after {}", after(at));
        }
        if self.system.fault.is_some() {
            let harm = number(o.harm, digits(o.harm), "fleet-minutes");
            description += &format!(". The harm so far is {harm}");
        }
        description + "."
    }

    fn summary(&self) -> String {
        let [a, b] = self.sides.each_ref().map(|side| self.describe(side));
        if a == b { a } else { format!("{a} {b}") }
    }

    fn exposed(&self) -> TimeSeries {
        let about = About::new(
            "lab-15-exposed",
            "Share of the fleet that has the change, under both plans",
            self.summary(),
        );
        let mut figure = TimeSeries::new(about, "updated machines", "%");
        for side in &self.sides {
            let minutes = &side.run.outcome().minutes;
            let step = minutes.len().div_ceil(MAX_POINTS).max(1);
            let points = minutes.iter().enumerate().step_by(step);
            figure = figure.line(side.name, points.map(|(i, m)| (i as f64 / 60.0, 100.0 * m.exposed)));
        }
        // Shade the period in which requests fail under the more harmful plan.
        let [a, b] = self.sides.each_ref().map(|side| side.run.outcome());
        let worse = if a.harm > b.harm { a } else { b };
        if let (Some(from), Some(until)) = (worse.first_failure, worse.last_unhealthy) {
            let hours = |at: Time| at.as_secs() / 3_600.0;
            figure = figure.shade(hours(from), hours(until), "requests fail");
        }
        figure.hours("time since the first stage began (h)").range(0.0, 110.0)
    }

    fn failing(&self) -> TimeSeries {
        let about = About::new(
            "lab-15-failing",
            "Share of requests that fail because of the change, under both plans",
            "Each plan's line starts in the minute of its first failed request. If no request failed, the line stays \
             at zero.",
        );
        let mut figure = TimeSeries::new(about, "failed requests", "%");
        let mut most: f64 = 0.0;
        for side in &self.sides {
            let o = side.run.outcome();
            let from = o.first_failure.map_or(0, |t| t.as_secs() as usize / 60);
            let minutes = o.minutes.iter().skip(from).take(DETAIL_MINUTES + 1).enumerate();
            let points: Vec<(f64, f64)> = minutes.map(|(i, m)| (i as f64, 100.0 * m.failing)).collect();
            most = points.iter().fold(most, |most, p| most.max(p.1));
            figure = figure.line(side.name, points);
        }
        figure
            .across("time since the first failed request (min)")
            .range(0.0, (most * 1.15).max(1.0))
    }

    fn facts(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, key) in ["chosen", "other"].into_iter().enumerate() {
            let Side { name, run } = &self.sides[i];
            let o = run.outcome();
            let done = match o.completed_at {
                Some(_) => "Rollout time",
                None => "Rollout still incomplete after",
            };
            let stopped = f64::from(o.stopped.is_some());
            let loads = f64::from(o.loads) / f64::from(o.recovered.max(1));
            let column = Column::new(i, name);
            facts.extend([
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "harm",
                            "Harm caused by the change",
                            o.harm,
                            "fleet-minutes",
                            digits(o.harm),
                        ),
                    )
                    .short("Harm"),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "exposure",
                            "Exposure (share of the fleet updated × time)",
                            o.exposure,
                            "fleet-hours",
                            2,
                        ),
                    )
                    .short("Exposure"),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "reach",
                            "Peak share of the fleet with the change",
                            100.0 * o.reach,
                            "%",
                            1,
                        ),
                    )
                    .short("Peak share updated"),
                column
                    .fact(
                        Axis::Performance,
                        Fact::new("done", done, in_hours(o.completed_at.unwrap_or(run.now())), "h", 1),
                    )
                    .short("Rollout time"),
                column
                    .fact(
                        Axis::Cost,
                        Fact::new("stopped", "Number of times the change was stopped", stopped, "", 0),
                    )
                    .short("Times stopped"),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "recovery",
                            "Recovery time after the stop (until the change affects under 1% of requests)",
                            o.recovery().as_secs() / 60.0,
                            "min",
                            1,
                        ),
                    )
                    .short("Recovery time"),
                column
                    .fact(
                        Axis::Failure,
                        Fact::new(
                            "down",
                            "Peak number of machines down because of the change",
                            f64::from(o.peak_down),
                            "",
                            0,
                        ),
                    )
                    .short("Peak machines down"),
                column.fact(
                    Axis::Cost,
                    Fact::new("by_hand", "Manual repairs", f64::from(o.manual_repairs), "", 0),
                ),
                column
                    .fact(
                        Axis::Cost,
                        Fact::new("loads", "Loads sent to the store per recovered machine", loads, "", 2),
                    )
                    .short("Loads per recovery"),
                column
                    .fact(
                        Axis::Performance,
                        Fact::new(
                            "frozen",
                            "Data freeze (time with no new data)",
                            in_hours(o.frozen_for()),
                            "h",
                            0,
                        ),
                    )
                    .short("Data freeze"),
            ]);
            // An incomplete rollout shares its row with a complete one.
            let row = facts.iter_mut().find(|f| f.key == format!("done_{key}"));
            if let (None, Some(place)) = (o.completed_at, row.and_then(|f| f.place.as_mut())) {
                (place.what, place.note) = ("Rollout time".into(), "not within");
            }
        }
        facts
    }

    fn table(&self) -> Table {
        let [a, b] = self.sides.each_ref().map(|side| side.run.outcome());
        let row = |label: &str, f: &dyn Fn(&Outcome) -> String| vec![label.to_owned(), f(a), f(b)];
        let after = |t: Option<Time>| t.map_or_else(|| "–".into(), |t| number(in_hours(t), 2, "h"));
        let count = |n: u32| number(n.into(), 0, "");
        let rows = vec![
            row("rollout complete after", &|o| after(o.completed_at)),
            row("first failed request after", &|o| after(o.first_failure)),
            row("on-call engineer paged after", &|o| after(o.paged_at)),
            row("stopped after", &|o| after(o.stopped)),
            row("stopped by", &|o| match (o.stopped, o.stopped_by_policy) {
                (None, _) => "–".into(),
                (_, true) => "the plan".into(),
                (_, false) => "the on-call engineer".into(),
            }),
            row("peak share of the fleet updated", &|o| number(100.0 * o.reach, 1, "%")),
            row("harm", &|o| number(o.harm, digits(o.harm), "fleet-minutes")),
            row("manual repairs", &|o| count(o.manual_repairs)),
            row("loads sent to the store", &|o| count(o.loads)),
        ];
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table { caption: "The run so far".into(), head: vec!["".into(), one, other], rows }
    }
}
