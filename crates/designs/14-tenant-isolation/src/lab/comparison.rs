//! Presents two runs on the same requests, for the lab and for replays.

use crate::model::system::{SystemRun, TIMEOUT, Totals};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::format::percentage;
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, Bars, TimeSeries, number};

/// Two layouts or policies, run on the same requests.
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
        progress_until(
            self.sides.each_ref().map(|side| side.run.simulation.now()),
            self.sides[0].run.period.1,
        )
    }

    fn view(&self) -> View {
        let (names, totals) = (self.names(), self.sides.each_ref().map(|side| side.run.totals()));
        let summary = join_summaries(self.summaries(&totals));
        let missing = Bars::new(
            About::new("lab-14-missing", "Tenants that miss their SLO", &summary),
            "%",
        )
        .bar(names[0], totals[0].missing_slo().0)
        .bar_b(names[1], totals[1].missing_slo().0)
        .end(100.0);
        let charts = vec![
            Chart::new(
                "success",
                "The regular tenants' success rate, by arrival time.",
                self.timeline(&totals, &summary),
            ),
            Chart::new(
                "missing",
                "Regular tenants whose own success rate is below 99%.",
                missing,
            ),
        ];
        View { charts, facts: self.facts(&totals), table: self.table(&totals), summary }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals))
    }
}

impl Pair {
    pub(crate) fn new(sides: [Side<SystemRun>; 2]) -> Pair {
        Pair { sides }
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| {
            format!(
                "With “{}”, {} of the regular tenants' requests succeed, and {} of those tenants miss their SLO.",
                self.sides[i].name,
                percentage(totals[i].regular.success_rate()),
                percentage(totals[i].missing_slo()),
            )
        })
    }

    fn timeline(&self, totals: &[Totals; 2], summary: &str) -> TimeSeries {
        let (start, end) = self.sides[0].run.period;
        let about = About::new("lab-14-success", "Success rate over time", summary);
        let mut figure = TimeSeries::new(about, "success rate", "%").range(0.0, 100.0);
        if self.sides[0].run.fault != crate::model::system::Fault::None {
            figure = figure.shade(start.as_secs(), end.as_secs(), "measured period");
        }
        for (side, totals) in self.sides.iter().zip(totals) {
            // A second's result is final once its last request has had time to complete.
            let settled = (side.run.simulation.now().as_secs() - TIMEOUT.as_secs()) as usize;
            let seconds = totals.timeline.iter().take(settled).enumerate();
            figure = figure.line(
                side.name,
                seconds.map(|(i, second)| (i as f64 + 0.5, second.success_rate().0)),
            );
        }
        figure
    }

    fn facts(&self, totals: &[Totals; 2]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (i, t) in totals.iter().enumerate() {
            let column = Column::new(i, self.sides[i].name);
            let mut add = |axis, key, label, value, unit, digits| {
                facts.push(column.fact(axis, Fact::new(key, label, value, unit, digits)));
            };
            let utilisation = t.survivor_utilisation().0;
            add(Axis::Cost, "utilisation", "Survivors' utilisation", utilisation, "%", 0);
            add(Axis::Cost, "crashed", "Crashed workers", t.crashed_workers(), "", 0);
            add(
                Axis::Cost,
                "goodput",
                "New tenants' goodput",
                t.new_goodput(),
                "requests/s",
                0,
            );
            add(
                Axis::Performance,
                "p99",
                "p99 of successful requests",
                t.p99().as_ms(),
                "ms",
                0,
            );
            add(
                Axis::Failure,
                "success",
                "Success rate",
                t.regular.success_rate().0,
                "%",
                1,
            );
            let rejected = t.regular.share(t.regular.shed).0;
            add(Axis::Failure, "rejected", "Shed by the router", rejected, "%", 1);
            add(
                Axis::Failure,
                "missing",
                "Tenants missing the SLO",
                t.missing_slo().0,
                "%",
                1,
            );
        }
        facts
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        results_table(
            "The regular tenants' requests",
            self.names(),
            totals,
            &[
                ("requests", &|t| number(t.regular.arrived as f64, 0, "")),
                ("succeeded", &|t| percentage(t.regular.success_rate())),
                ("timed out", &|t| percentage(t.regular.timeout_rate())),
                ("shed by the router", &|t| percentage(t.regular.share(t.regular.shed))),
                ("failed because of a crash", &|Totals { regular: r, .. }| {
                    percentage(r.share(r.arrived - r.admitted - r.shed + r.lost))
                }),
            ],
        )
    }
}
