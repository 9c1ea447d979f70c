//! Presents two runs on the same shoppers, for the lab and for replays.

use crate::model::system::{FAULT_START, Fault, SLICE, Setup, ShopRun, Totals};
use design_kit::comparison::{Side, join_summaries, progress_until, results_table};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::playback::Playable;
use design_kit::replay::Layout;
use design_kit::timeline::completed_until;
use design_kit::{Axis, Comparison};
use figures::{About, Bars, TimeSeries, number};
use sim::Time;

/// The two runs being compared.
pub(crate) struct Pair(pub(crate) [Side<ShopRun>; 2]);

impl Comparison for Pair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        let [first, second] = &mut self.0;
        [&mut first.run.simulation, &mut second.run.simulation]
    }

    fn names(&self) -> [&'static str; 2] {
        self.0.each_ref().map(|side| side.name)
    }

    fn progress(&self) -> f64 {
        progress_until(self.now(), self.setup().end())
    }

    fn animation_limit(&self) -> f64 {
        self.setup().end().as_secs()
    }

    fn view(&self) -> View {
        let totals = self.0.each_ref().map(|side| side.run.totals());
        let summary = join_summaries(self.summaries(&totals));
        View {
            charts: vec![
                self.sales_chart(&totals, &summary),
                self.wrong_charges_chart(&totals, &summary),
            ],
            facts: (0..2).flat_map(|i| self.facts(i, &totals[i])).collect(),
            table: self.table(&totals),
            summary,
        }
    }

    fn replay_layout(&self) -> Layout {
        let totals = self.0.each_ref().map(|side| side.run.totals());
        let lead = if totals[0].wrong_charges > 0 { "wrong" } else { "sales" };
        Layout::new(self.summaries(&totals)).lead_with(lead)
    }
}

impl Pair {
    fn setup(&self) -> &Setup {
        &self.0[0].run.setup
    }

    fn now(&self) -> [Time; 2] {
        let simulations = self.0.each_ref().map(|side| &side.run.simulation);
        simulations.map(|run| {
            if run.is_finished() {
                self.setup().end()
            } else {
                run.now()
            }
        })
    }

    fn summaries(&self, totals: &[Totals; 2]) -> [String; 2] {
        [0, 1].map(|i| {
            let (wrong, lost) = (count(totals[i].wrong_charges), count(totals[i].lost_sales));
            format!(
                "With “{}”, wrong charges total {wrong} and lost sales {lost}.",
                self.0[i].name
            )
        })
    }

    fn sales_chart(&self, totals: &[Totals; 2], summary: &str) -> Chart {
        let minutes = |time: Time| time.as_secs() / 60.0;
        let slices = completed_until(self.now(), SLICE, self.setup().end()).as_ns() / SLICE.as_ns();
        let about = About::new("lab-12-sales", "Sales confirmed over time", summary);
        let mut figure = TimeSeries::new(about, "sales confirmed", "per s").minutes("time (min)");
        for (name, totals) in self.names().into_iter().zip(totals) {
            let rate = |i: u64| {
                totals
                    .sales
                    .get(i as usize)
                    .map_or(0.0, |sales| *sales as f64 / SLICE.as_secs())
            };
            figure = figure.line(name, (0..slices).map(|i| (minutes(SLICE * i + SLICE / 2), rate(i))));
        }
        if self.setup().fault != Fault::None {
            figure = figure.shade(minutes(FAULT_START), minutes(self.setup().fault_end()), "fault");
        }
        Chart::new(
            "sales",
            "A sale is counted when the shopper first gets a confirmation.",
            figure,
        )
    }

    fn wrong_charges_chart(&self, totals: &[Totals; 2], summary: &str) -> Chart {
        let [first, second] = totals.each_ref().map(|t| t.wrong_charges as f64);
        let bars = Bars::new(About::new("lab-12-wrong", "Wrong charges", summary), "charges")
            .bar(self.0[0].name, first)
            .bar_b(self.0[1].name, second)
            .end(first.max(second).max(10.0));
        Chart::new(
            "wrong",
            "Wrong charges: duplicates, and charges to shoppers who have no order.",
            bars,
        )
    }

    fn facts(&self, index: usize, t: &Totals) -> [Fact; 10] {
        let column = Column { index, key: ["chosen", "other"][index], name: self.0[index].name };
        let counted = |key, label, value: u64| Fact::new(key, label, value as f64, "", 0);
        let seconds = |key, label, value: Time| Fact::new(key, label, value.as_secs(), "s", 1);
        let popular = t.popular_sales as f64 / self.setup().fault_duration.as_secs();
        [
            (
                Axis::Cost,
                Fact::new("loss", "Total loss", t.loss(self.setup()), "$", 0),
            ),
            (Axis::Cost, counted("wrong", "Wrong charges", t.wrong_charges)),
            (Axis::Cost, counted("lost", "Lost sales", t.lost_sales)),
            (Axis::Cost, counted("calls", "Calls to the provider", t.calls)),
            (
                Axis::Performance,
                seconds("p99", "p99 checkout latency", t.checkout_latency.quantile(0.99)),
            ),
            (
                Axis::Performance,
                seconds("confirmation", "Mean time to confirmation", t.confirmation.mean()),
            ),
            (
                Axis::Performance,
                Fact::new("popular", "Sales of the popular item", popular, "per s", 2),
            ),
            (
                Axis::Failure,
                counted("doubled", "Shoppers charged more than once", t.double_charged),
            ),
            (
                Axis::Failure,
                counted("orphaned", "Shoppers charged with no order", t.charged_without_order),
            ),
            (Axis::Failure, counted("holds", "Holds for cancelled orders", t.holds)),
        ]
        .map(|(axis, fact)| column.fact(axis, fact))
    }

    fn table(&self, totals: &[Totals; 2]) -> Table {
        results_table(
            "Measured shoppers and their orders",
            self.names(),
            totals,
            &[
                ("shoppers", &|t| count(t.shoppers)),
                ("orders attempted", &|t| count(t.orders)),
                ("orders charged more than once", &|t| count(t.repeated)),
                ("failed or cancelled, but charged", &|t| count(t.cancelled_but_charged)),
                ("marked as paid, but not charged", &|t| count(t.paid_but_uncharged)),
                ("still pending", &|t| count(t.pending)),
            ],
        )
    }
}

/// Formats a count with digit grouping.
pub(crate) fn count(value: impl Into<u64>) -> String {
    number(value.into() as f64, 0, "")
}
