//! Two plans with the same change on the same fleet, side by side: what the lab and a replay draw.

use super::system::{Outcome, System, SystemRun, in_hours};
use crate::beside::side_by_side;
use crate::lab::{Drawn, Fact, Table, View, measured};
use figures::{About, TimeSeries, number};
use sim::Time;

/// One plan and its run.
struct Side {
    name: &'static str,
    run: SystemRun,
}

/// Two plans and what is reported about them.
pub(super) struct Pair {
    sides: [Side; 2],
    system: System,
}

/// Most points of a line.
const POINTS: usize = 240;
/// The second figure shows so many minutes from the first failure on.
const CLOSE: usize = 120;

/// Digits of a harm that are worth printing.
fn digits(harm: f64) -> usize {
    match harm {
        h if h >= 10.0 => 0,
        h if h >= 1.0 => 1,
        h if h >= 0.01 || h == 0.0 => 2,
        _ => 3,
    }
}

side_by_side!(|pair| pair.system.end, |s| s.name, |s| s.name);

impl Pair {
    /// Two runs of a system, each with the name of its plan.
    pub(super) fn new(sides: [(&'static str, SystemRun); 2], system: System) -> Pair {
        Pair { sides: sides.map(|(name, run)| Side { name, run }), system }
    }

    /// What they show.
    pub(super) fn view(&self) -> View {
        View {
            summary: self.summary(),
            charts: vec![
                Drawn::new(
                    "exposed",
                    "The share of the fleet that has the change, from the start of the first stage.",
                    self.exposed(),
                ),
                Drawn::new(
                    "failing",
                    "The share of all requests that fail because of the change. Each plan's line starts at its own first failed request.",
                    self.failing(),
                ),
            ],
            facts: self.facts(),
            table: self.table(),
        }
    }

    fn verdict(&self, Side { name, run }: &Side) -> String {
        let o = run.outcome();
        let after = |t| number(in_hours(t), 1, "h");
        let done = match o.done {
            Some(done) if done == Time::ZERO => "the change reached every machine immediately".into(),
            Some(done) => format!("the change reached every machine after {}", after(done)),
            None => "the change has not reached every machine".into(),
        };
        let mut verdict = format!("With “{name}”, {done}");
        if let Some(at) = o.stopped {
            let who = if o.by_policy {
                "the plan"
            } else {
                "the on-call engineer"
            };
            verdict += &format!("; {who} stopped it after {}", after(at));
        }
        if self.system.fault.is_some() {
            let harm = number(o.harm, digits(o.harm), "fleet-minutes");
            verdict += &format!(". The harm so far is {harm}");
        }
        verdict + "."
    }

    fn summary(&self) -> String {
        let [a, b] = self.sides.each_ref().map(|side| self.verdict(side));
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
            let step = minutes.len().div_ceil(POINTS).max(1);
            let points = minutes.iter().enumerate().step_by(step);
            figure = figure.line(side.name, points.map(|(i, m)| (i as f64 / 60.0, 100.0 * m.exposed)));
        }
        // Of the plan that does more harm, while requests fail because of the change.
        let [a, b] = self.sides.each_ref().map(|side| side.run.outcome());
        let worse = if a.harm > b.harm { a } else { b };
        if let (Some(from), Some(until)) = (worse.hit, worse.ill) {
            let hours = |at: Time| at.as_secs() / 3_600.0;
            figure = figure.shade(hours(from), hours(until), "requests fail");
        }
        figure.hours("time since the first stage began (h)").range(0.0, 110.0)
    }

    fn failing(&self) -> TimeSeries {
        let about = About::new(
            "lab-15-failing",
            "Share of requests that fail because of the change, under both plans",
            "Each plan's line starts in the minute of its first failed request. If no request failed, the line stays at zero.",
        );
        let mut figure = TimeSeries::new(about, "failed requests", "%");
        let mut most: f64 = 0.0;
        for side in &self.sides {
            let o = side.run.outcome();
            let from = o.hit.map_or(0, |t| t.as_secs() as usize / 60);
            let minutes = o.minutes.iter().skip(from).take(CLOSE + 1).enumerate();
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
            let done = match o.done {
                Some(_) => "Rollout time",
                None => "Rollout still incomplete after",
            };
            let stopped = f64::from(o.stopped.is_some());
            let loads = f64::from(o.loads) / f64::from(o.back.max(1));
            measured! { facts, i, key, name;
                Failure "harm" "Harm caused by the change", "Harm" => o.harm, "fleet-minutes", digits(o.harm);
                Failure "exposure" "Exposure (share of the fleet updated × time)", "Exposure" => o.exposure, "fleet-hours", 2;
                Failure "reach" "Peak share of the fleet with the change", "Peak share updated" => 100.0 * o.reach, "%", 1;
                Performance "done" done, "Rollout time" => in_hours(o.done.unwrap_or(run.now())), "h", 1;
                Cost "stopped" "Number of times the change was stopped", "Times stopped" => stopped, "", 0;
                Failure "recovery" "Recovery time after the stop (until the change affects under 1% of requests)", "Recovery time" => o.recovery().as_secs() / 60.0, "min", 1;
                Failure "down" "Peak number of machines down because of the change", "Peak machines down" => f64::from(o.most_down), "", 0;
                Cost "by_hand" "Manual repairs" => f64::from(o.by_hand), "", 0;
                Cost "loads" "Loads sent to the store per recovered machine", "Loads per recovery" => loads, "", 2;
                Performance "frozen" "Data freeze (time with no new data)", "Data freeze" => in_hours(o.frozen_for()), "h", 0;
            }
            // A change that is not everywhere yet stands in the row of those that are.
            let row = facts.iter_mut().find(|f| f.key == format!("done_{key}"));
            if let (None, Some(place)) = (o.done, row.and_then(|f| f.place.as_mut())) {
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
            row("rollout complete after", &|o| after(o.done)),
            row("first failed request after", &|o| after(o.hit)),
            row("on-call engineer paged after", &|o| after(o.called)),
            row("stopped after", &|o| after(o.stopped)),
            row("stopped by", &|o| match (o.stopped, o.by_policy) {
                (None, _) => "–".into(),
                (_, true) => "the plan".into(),
                (_, false) => "the on-call engineer".into(),
            }),
            row("peak share of the fleet updated", &|o| number(100.0 * o.reach, 1, "%")),
            row("harm", &|o| number(o.harm, digits(o.harm), "fleet-minutes")),
            row("manual repairs", &|o| count(o.by_hand)),
            row("loads sent to the store", &|o| count(o.loads)),
        ];
        let [one, other] = self.sides.each_ref().map(|side| side.name.into());
        Table { caption: "The run so far".into(), head: vec!["".into(), one, other], rows }
    }
}
