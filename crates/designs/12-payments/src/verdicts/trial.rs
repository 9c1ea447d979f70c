//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;

use crate::FOLDER;
use crate::lab::comparison::{Pair, count};
use crate::model::policy::Answer;
use crate::model::rules::AlwaysRetry;
use crate::model::system::{Setup, ShopRun, Totals};
use design_kit::comparison::Side;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::percentage_near_limit;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison, journal};
use judge::{Bound, Percent};
use sim::parts::{Merge, ratio};
use std::slice;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    second_searches: u64,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
        self.second_searches += other.second_searches;
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 24;
    type System = Setup;
    type Answer = Answer;
    type Trial = Trial;

    fn run(setup: &Setup, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let mut run = ShopRun::new(setup, answer(), seed);
        run.simulation.run_to_end();
        if journal::is_on() {
            run.record_endings();
        }
        Measured { totals: run.totals(), second_searches: run.second_searches() }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn replay(scenario: &ScenarioSpec<Setup>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let side = |name, policy| Side { name, run: ShopRun::new(&scenario.system, policy, seed) };
        Pair([
            side("your policy", answer()),
            side("always retry", Box::new(AlwaysRetry)),
        ])
        .into_replay()
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let knobs = format!("{} protocol=outbox against=checks", e.scenario.knobs);
        let otherwise = "The lab runs built-in policies and a fault of fixed duration, so the result may differ.";
        judge::replay::Lab { knobs: Some(knobs), otherwise: otherwise.into() }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn summary(e: &Evidence) -> String {
        let t = &e.totals;
        let findings = [
            ("orders charged more than once", t.repeated),
            ("charged orders that were cancelled", t.cancelled_but_charged),
            ("uncharged orders marked as paid", t.paid_but_uncharged),
            ("orders left pending", t.pending),
            ("shoppers whose orders were all cancelled", t.lost_sales),
        ];
        let mut summary = format!("{} shoppers placed {} orders", count(t.shoppers), count(t.orders));
        for (what, number) in findings.into_iter().filter(|(_, number)| *number > 0) {
            summary += &format!("; {what}: {}", count(number));
        }
        if is_stuck_searching(e) {
            summary.insert_str(
                0,
                "your policy returned `Search` again after a result, which ends the turn\n",
            );
        }
        summary
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if *unmet == UNRESOLVED && is_stuck_searching(e) {
            "what does your policy return when `payment.search` is `Found`, and when it is `NotFound`?"
        } else {
            unmet.ask
        }
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let share = |name, metric: &'static Metric<Measured, Percent>| {
            Signal { name, unit: "%", decimals: 1, worse: Worse::HigherBy(0.1) }
                .overall((metric.measure)(e).0)
                .explaining(slice::from_ref(&metric.objective.key))
        };
        vec![
            share("the share of orders left pending", &UNRESOLVED),
            share("the share of orders with the wrong status", &MISMATCHED),
            share("the share of sales lost", &LOST_SALES),
        ]
    }
}

/// Whether enough turns ended in a second search to account for the pending orders.
fn is_stuck_searching(e: &Evidence) -> bool {
    e.totals.pending > 0 && e.second_searches >= e.totals.pending
}

pub(crate) static REPEATED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "repeated_charges",
        axis: Axis::Failure,
        name: "orders charged more than once",
        success_share: false,
        ask: "what has to be true for the provider to recognise a retry?",
    },
    measure: |e| Percent::of(ratio(e.totals.repeated, e.totals.orders)),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of orders were charged more than once",
};

pub(crate) static MISMATCHED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "wrong_status",
        axis: Axis::Failure,
        name: "orders with the wrong status",
        success_share: false,
        ask: "what evidence did your policy have when it cancelled an order or marked it as paid?",
    },
    measure: |e| {
        Percent::of(ratio(
            e.totals.cancelled_but_charged + e.totals.paid_but_uncharged,
            e.totals.orders,
        ))
    },
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of orders ended with the wrong status",
};

pub(crate) static DOUBLE_CHARGED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "double_charged_shoppers",
        axis: Axis::Failure,
        name: "shoppers charged more than once",
        success_share: false,
        ask: "how many orders did these shoppers place?",
    },
    measure: |e| Percent::of(ratio(e.totals.double_charged, e.totals.shoppers)),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of shoppers were charged more than once",
};

pub(crate) static LOST_SALES: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "lost_sales",
        axis: Axis::Cost,
        name: "lost sales",
        success_share: false,
        ask: "which of the cancelled orders did the shopper still want?",
    },
    measure: |e| Percent::of(ratio(e.totals.lost_sales, e.totals.shoppers)),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of shoppers were left with no order",
};

pub(crate) static UNRESOLVED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "unresolved",
        axis: Axis::Performance,
        name: "orders left pending",
        success_share: false,
        ask: "what is your policy waiting for, and is that certain to happen in time?",
    },
    measure: |e| Percent::of(ratio(e.totals.pending, e.totals.orders)),
    to_number: |value| value.0,
    unit: "%",
    format: percentage_near_limit,
    phrase: "of orders were still pending five minutes after recovery",
};

static CONFIRMATION_WAIT: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "confirmation_wait",
        axis: Axis::Performance,
        name: "mean wait for confirmation",
        success_share: false,
        ask: "how soon after the provider recovers does your policy try again?",
    },
    measure: |e| e.totals.confirmation.mean().as_secs() / 60.0,
    to_number: |value| value,
    unit: "min",
    format: |value, _| format!("{value:.1} min"),
    phrase: "was the mean wait for a confirmation",
};

static CALLS_PER_ORDER: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "calls_per_order",
        axis: Axis::Cost,
        name: "provider calls per order",
        success_share: false,
        ask: "which of those calls could have resolved the order?",
    },
    measure: |e| ratio(e.totals.calls, e.totals.orders),
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "calls to the provider per order",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of orders that were charged more than once.
    fn repeated_charges(Bound<Percent>) = REPEATED;

    /// The percentage of orders that ended with the wrong status.
    fn wrong_status(Bound<Percent>) = MISMATCHED;

    /// The percentage of shoppers that were charged more than once.
    fn double_charged_shoppers(Bound<Percent>) = DOUBLE_CHARGED;

    /// The percentage of shoppers that were left with no order.
    fn lost_sales(Bound<Percent>) = LOST_SALES;

    /// The percentage of orders that were still pending five minutes after recovery.
    fn unresolved(Bound<Percent>) = UNRESOLVED;
}

impl Trial {
    /// Adds a shopper's mean wait for a confirmation, and the calls to the provider per order, to the scorecard. They
    /// have no limits, because the task only asks that orders are resolved soon after recovery.
    pub fn measure_waits_and_calls(self) -> Self {
        Self(self.0.record_cost(&CONFIRMATION_WAIT).record_cost(&CALLS_PER_ORDER))
    }
}
