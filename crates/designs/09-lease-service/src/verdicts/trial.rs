//! Runs and measures a learner's policy, and defines the objectives that tests can set limits on.

mod behaviour;
pub(crate) mod example;
pub(crate) mod summary;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{BuiltInPolicy, POLICY};
use crate::model::policy::Answer;
use crate::model::system::{System, SystemRun, Totals};
use design_kit::Axis;
use design_kit::comparison::Side;
use design_kit::divergence::Series;
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::percentage;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use judge::{Bound, Percent};
use sim::Time;
use sim::parts::{Merge, ratio};

pub use crate::verdicts::probes::Probes;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub totals: Totals,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.totals.merge(&other.totals);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 24;
    type System = System;
    type Answer = Answer;
    type Trial = Trial;

    fn run(system: &System, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        Measured { totals: SystemRun::new(system, answer, seed).finish().totals(), ..Measured::default() }
    }

    fn probe(&mut self, system: &System, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer, system.lease_duration);
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        example::of(run)
    }

    fn replay(scenario: &ScenarioSpec<System>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let side = |name, policy| Side { name, run: SystemRun::new(&scenario.system, policy, seed) };
        let clock_check = || BuiltInPolicy::Clock.build(scenario.system.lease_duration);
        crate::verdicts::replay::replay(|| Pair::new([side("your policy", answer), side("clock check", &clock_check)]))
    }

    fn lab_settings(e: &Evidence) -> judge::replay::Lab {
        let policy = POLICY.option(e.probes.closest_built_in()).word;
        let mut knobs = format!("{} rule={policy}", e.scenario.knobs);
        if let Some(deadline) = e.probes.deadline {
            knobs += &format!(" gives_up={:.0}", deadline.as_secs().clamp(1.0, 150.0));
        }
        let otherwise = "The lab runs the closest built-in policy instead of yours, so the result may differ.";
        judge::replay::Lab { knobs: Some(knobs), otherwise: otherwise.into() }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, _: f64) -> bool {
        behaviour::fails_without_fault(e, unmet)
    }

    /// Only single runs say so, because the downtime until the end of each incident is still worth quoting.
    fn never_happened(e: &Evidence, objective: &Objective) -> Option<&'static str> {
        let is_one_run = e.totals.incidents == e.scenario.system.incidents as u64;
        (*objective == DOWNTIME && is_one_run && e.totals.unrecovered > 0)
            .then_some("had an incident that ended with nobody writing")
    }

    fn summary(e: &Evidence) -> String {
        summary::describe(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        summary::series(e)
    }
}

/// The percentage of incidents in which the store accepted a late write.
pub(crate) fn corrupted(e: &Evidence) -> Percent {
    Percent(e.totals.corrupted_percent())
}

pub(crate) fn format_time(time: Time) -> String {
    format!("{:.1} s", time.as_secs())
}

pub(crate) static CORRUPTED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "corrupted",
        axis: Axis::Failure,
        name: "incidents that corrupt the list",
        success_share: false,
        ask: "which requests had the store received before the late write, and what could it have learned from them?",
    },
    measure: corrupted,
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of incidents corrupted the list",
};

pub(crate) static DOWNTIME: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "downtime",
        axis: Axis::Performance,
        name: "downtime",
        success_share: false,
        ask: "which worker held the lease during the downtime, and what stopped it from writing?",
    },
    measure: |e| e.totals.downtime_per_incident(),
    to_number: Time::as_secs,
    unit: "s",
    format: |value, _| format_time(value),
    phrase: "of downtime per incident",
};

pub(crate) static ORDERS_WITHOUT_LEASE: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "orders_without_the_lease",
        axis: Axis::Cost,
        name: "orders without the lease",
        success_share: false,
        ask: "when does the lock service give the lease to the other worker, and what does the former holder know at \
              that moment?",
    },
    measure: |e| e.totals.orders_per_incident(),
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "orders per incident were sent without the lease",
};

/// The metric that the claim predicts.
pub(crate) static INCIDENTS_WITH_ORDERS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "incidents_with_orders",
        name: "incidents with an order without the lease",
        ..ORDERS_WITHOUT_LEASE.objective
    },
    measure: |e| Percent::of(ratio(e.totals.with_orders, e.totals.incidents)),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of incidents had an order without the lease",
};

design_kit::define_trial! {
    /// A policy that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of incidents in which the store accepted a former holder's write after a new holder had read the
    /// list.
    fn corrupted(Bound<Percent>) = CORRUPTED;

    /// Mean time per incident during which neither worker wrote the list.
    fn downtime(Bound<Time>) = DOWNTIME;

    /// Mean number of orders per incident that a worker sent while the other worker held the lease.
    fn orders_without_the_lease(Bound<f64>) = ORDERS_WITHOUT_LEASE;
}
