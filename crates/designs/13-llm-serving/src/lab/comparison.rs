//! Presents two policies on the same workload, for the lab and for replays.

use crate::model::policy::Answer;
use crate::model::setup::Setup;
use crate::model::system::{FleetRun, Outcomes, SLICE, Totals};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::{Axis, Comparison};
use figures::{About, TimeSeries, number};

/// The two runs being compared.
pub(crate) struct Pair {
    sides: [Side<FleetRun>; 2],
    setup: Setup,
}

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        let [first, second] = &mut self.sides;
        [&mut first.run.simulation, &mut second.run.simulation]
    }

    fn names(&self) -> [&'static str; 2] {
        self.sides.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(
            self.sides.each_ref().map(|side| side.run.simulation.now()),
            self.setup.end(),
        )
    }

    fn view(&self) -> View {
        let totals = &self.sides.each_ref().map(|side| side.run.totals());
        let summary = join_summaries(self.summaries(totals));
        let on_time = About::new("lab-13-on-time", "Requests on time for both policies", &summary);
        let hits = self.describe(
            totals,
            "completed requests find their prefix cached",
            Outcomes::hit_rate,
        );
        let hits = About::new(
            "lab-13-hit-rate",
            "Prefix hit rate for both policies",
            join_summaries(hits),
        );
        View {
            summary,
            charts: vec![
                Chart::new(
                    "on_time",
                    "The percentage of requests that completed and had a first token within 2 s, by time of arrival.",
                    self.over_time(
                        TimeSeries::new(on_time, "on time", "%"),
                        totals,
                        Outcomes::on_time_share,
                    ),
                ),
                Chart::new(
                    "hit_rate",
                    "The percentage of completed requests that found their prefix cached, by time of arrival.",
                    self.over_time(TimeSeries::new(hits, "hit rate", "%"), totals, Outcomes::hit_rate),
                ),
            ],
            facts: [0, 1].into_iter().flat_map(|i| self.facts(i, &totals[i])).collect(),
            table: self.table(totals),
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.sides.each_ref().map(|side| side.run.totals());
        Layout::new(self.summaries(&totals))
    }
}

impl Pair {
    pub(crate) fn new(policies: [(&'static str, Answer); 2], setup: Setup, seed: u64) -> Pair {
        let sides = policies.map(|(name, policy)| Side { name, run: FleetRun::new(&setup, policy, seed) });
        Pair { sides, setup }
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        self.describe(totals, "the measured requests are on time", Outcomes::on_time_share)
    }

    fn describe(&self, totals: &[Totals; 2], what: &str, share: fn(&Outcomes) -> f64) -> [String; 2] {
        [0, 1].map(|i| {
            let share = number(100.0 * share(&totals[i].outcomes), 1, "%");
            format!("With “{}”, {share} of {what}.", self.sides[i].name)
        })
    }

    fn over_time(&self, mut figure: TimeSeries, totals: &[Totals; 2], share: fn(&Outcomes) -> f64) -> TimeSeries {
        for (side, totals) in self.sides.iter().zip(totals) {
            let slices = totals
                .timeline
                .iter()
                .enumerate()
                .filter(|(_, slice)| slice.total() > 0);
            let points = slices.map(|(i, slice)| ((i as f64 + 0.5) * SLICE.as_secs(), 100.0 * share(slice)));
            figure = figure.line(side.name, points);
        }
        let (setup, from) = (&self.setup, self.setup.warm_up.as_secs());
        if setup.crashed > 0 {
            figure = figure.shade(from, from + setup.cold_start.as_secs(), "replicas down");
        } else if setup.hot_share > 0.0 {
            figure = figure.shade(from, setup.end().as_secs(), "hot tenant");
        }
        figure.range(0.0, 110.0)
    }

    fn facts(&self, index: usize, totals: &Totals) -> [Fact; 7] {
        let column = Column { index, key: ["chosen", "other"][index], name: self.sides[index].name };
        let outcomes = &totals.outcomes;
        let share = |key, label, value: f64| Fact::new(key, label, 100.0 * value, "%", 1);
        // With nothing on time the cost is unbounded, so report the cost of one request as a lower bound.
        let goodput = outcomes.on_time.max(1) as f64 / self.setup.window.as_secs();
        let cost = Fact::new(
            "cost",
            "Cost per million on-time tokens",
            self.setup.cost_per_million(goodput),
            "$",
            2,
        );
        let cost = column.fact(Axis::Cost, cost).short(&format!("Cost, {}", column.name));
        [
            cost.note(if outcomes.on_time == 0 { "more than" } else { "" }),
            column.fact(Axis::Cost, share("hit_rate", "Hit rate", outcomes.hit_rate())),
            column.fact(
                Axis::Performance,
                Fact::new("p90", "p90 TTFT", totals.p90_ttft(), "s", 2),
            ),
            column.fact(
                Axis::Performance,
                Fact::new("token_time", "Token time", totals.token_time_ms(), "ms", 1),
            ),
            column.fact(Axis::Failure, share("on_time", "On time", outcomes.on_time_share())),
            column.fact(Axis::Failure, share("late", "Late", outcomes.late_share())),
            column.fact(Axis::Failure, share("rejected", "Rejected", outcomes.rejected_share())),
        ]
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        let count = |f: fn(&Outcomes) -> u64| move |t: &Totals| number(f(&t.outcomes) as f64, 0, "");
        results_table(
            "Measured requests",
            self.names(),
            totals,
            &[
                ("requests", &count(Outcomes::total)),
                ("on time", &count(|o| o.on_time)),
                ("late", &count(|o| o.late)),
                ("rejected", &count(|o| o.rejected)),
                ("lost in a crash, before the measurement", &|t| {
                    number(t.timeline.iter().map(|slice| slice.lost).sum::<u64>() as f64, 0, "")
                }),
            ],
        )
    }
}
