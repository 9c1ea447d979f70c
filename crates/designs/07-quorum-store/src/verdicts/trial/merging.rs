//! Runs and measures a merge and repair policy in the operate step.

use super::variation;
use crate::FOLDER;
use crate::lab::comparison::merging::replay;
use crate::lab::format::{fraction, percentage};
use crate::model::policy::Answer;
use crate::model::rules::{Merge, Rule};
use crate::model::system::{Merged, PolicyOf, Setup, StoreRun};
use crate::model::workload::baskets;
use design_kit::Axis;
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::distinct_from_limit;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use judge::replay::Lab;
use judge::{Bound, Percent};
use sim::Time;

pub use super::probes::Probes;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Measured {
    /// The results of the runs.
    pub merged: Merged,
    /// The policy's responses to made-up inputs.
    pub probes: Probes,
    /// One run in steady state, if the scenario has a fault and the probes show a flaw that may not need it.
    pub(super) control: Option<Merged>,
}

/// Runs a setup with each of `runs` seeds and pools the results.
pub fn pooled(setup: &Setup, runs: u64, policy: PolicyOf<'_>) -> Merged {
    let run = |seed| StoreRun::new(setup, policy, seed).finish().merged();
    pool_runs(runs, run)
}

impl sim::parts::Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.merged.merge(&other.merged);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../../reached.toml");
    const INITIAL_RUNS: u64 = 8;
    const MAX_RUNS: u64 = 256;
    type System = Setup;
    type Answer = Answer;
    type Trial = Trial;

    fn run(setup: &Setup, answer: &dyn Fn() -> Answer, seed: u64) -> Measured {
        let merged = variation::run(setup, &answer, seed);
        Measured { merged, ..Measured::default() }
    }

    fn example(run: &FailedRun<'_, Measured>) -> Option<Draft> {
        super::example::of(run)
    }

    fn probe(&mut self, setup: &Setup, answer: &dyn Fn() -> Answer) {
        self.probes = Probes::of(answer);
        // Items are only counted at the end of a run, so the time before the fault can't serve as the control.
        let is_faulty = !setup.faults.is_empty() || setup.clock_ahead > Time::ZERO;
        if is_faulty && !self.probes.hypotheticals(false).is_empty() {
            self.control = Some(pool_runs(1, |seed| variation::run(&baskets(vec![]), &answer, seed)));
        }
    }

    /// Compares the policy with last write wins.
    fn replay(scenario: &ScenarioSpec<Setup>, answer: &dyn Fn() -> Answer, seed: u64) -> Replay {
        let clock = || -> Answer { Box::new(Rule { merge: Merge::LastWriteWins, repair_after: Time::ZERO }) };
        let names = ["your policy", "last write wins"];
        let run = |policy| variation::run(&scenario.system, policy, seed);
        replay(names, &[run(answer), run(&clock)])
    }

    fn lab_settings(_: &Evidence) -> Lab {
        Lab { knobs: None, otherwise: "The lab does not simulate concurrent updates to baskets.".into() }
    }

    fn behaviour(e: &Evidence, unmet: &Objective) -> Option<&'static str> {
        super::behaviour::describe(e, unmet)
    }

    fn fails_without_fault(e: &Evidence, unmet: &Objective, limit: f64) -> bool {
        super::behaviour::fails_without_fault(e, unmet, limit)
    }

    fn summary(e: &Evidence) -> String {
        let m = &e.merged;
        let mut parts = e.probes.hypotheticals(has_fault(e));
        parts.push(format!(
            "{} of added items were lost and {} of removed items were resurrected\n{} of replicas were out of date at \
             the end, and there were {:.1} repairs per 100 reads",
            fraction(m.lost()),
            fraction(m.resurrected()),
            fraction(m.out_of_date()),
            100.0 * m.repairs_per_read()
        ));
        parts.join("\n")
    }

    /// Items and replicas are only counted at the end of a run, so there is no timeline to compare.
    fn series(e: &Evidence) -> Vec<Series> {
        let overall = |name, margin, fraction: f64| {
            Signal { name, unit: "%", decimals: 2, worse: Worse::HigherBy(margin) }.overall(100.0 * fraction)
        };
        // A fault makes the number of resurrected items much noisier.
        let noise = if has_fault(e) { 2.0 } else { 0.2 };
        vec![
            overall("the share of added items that were lost", 0.01, e.merged.lost()).explaining(&["items_lost"]),
            overall(
                "the share of removed items that were resurrected",
                noise,
                e.merged.resurrected(),
            )
            .explaining(&["items_resurrected"]),
            overall("the share of replicas left out of date", 1.0, e.merged.out_of_date())
                .explaining(&["replicas_out_of_date"]),
            overall("the repair rate", 0.5, e.merged.repairs_per_read()).explaining(&["repairs_per_read"]),
        ]
    }
}

/// Whether a zone is down or partitioned at some point in the scenario.
pub(crate) fn has_fault(e: &Evidence) -> bool {
    !e.scenario.system.faults.is_empty()
}

pub(crate) static ITEMS_LOST: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "items_lost",
        axis: Axis::Failure,
        name: "items lost",
        success_share: false,
        ask: "when your policy discards a version, could it contain updates that the other version has not seen?",
    },
    measure: |e| Percent::of(e.merged.lost()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, percentage, 3),
    phrase: "of added items were lost",
};

pub(crate) static ITEMS_RESURRECTED: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "items_resurrected",
        axis: Axis::Failure,
        name: "items resurrected",
        success_share: false,
        ask: "which version brought the item back, and was it older than the version without the item?",
    },
    measure: |e| Percent::of(e.merged.resurrected()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of removed items were resurrected",
};

pub(crate) static OUT_OF_DATE: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "replicas_out_of_date",
        axis: Axis::Failure,
        name: "replicas out of date",
        success_share: false,
        ask: "if a basket is never updated again, what brings its replicas up to date?",
    },
    measure: |e| Percent::of(e.merged.out_of_date()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of replicas were out of date at the end",
};

pub(crate) static REPAIRS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "repairs_per_read",
        axis: Axis::Cost,
        name: "repairs",
        success_share: false,
        ask: "what was already in flight to these replicas when you repaired them?",
    },
    measure: |e| Percent::of(e.merged.repairs_per_read()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "repair rate (repairs per 100 reads)",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The percentage of added items that are missing at the end, excluding items that someone removed.
    fn items_lost(Bound<Percent>) = ITEMS_LOST;

    /// The percentage of removed items that are present at the end.
    fn items_resurrected(Bound<Percent>) = ITEMS_RESURRECTED;

    /// The percentage of replicas that differ from the most complete replica at the end.
    fn replicas_out_of_date(Bound<Percent>) = OUT_OF_DATE;

    /// The number of repairs, as a percentage of the number of reads.
    fn repairs_per_read(Bound<Percent>) = REPAIRS;
}
