//! How a design runs and measures a learner's answer in a choose or operate step.

use crate::divergence::Series;
use crate::example::{Draft, FailedRun};
use crate::merge_runs;
use crate::replay::{MinimalFailure, Replay};
use crate::trial::{Requirement, Trial};
use judge::pool;
use judge::trial::{Objective, Unfit};
use judge::verdict::AnswerName;
use sim::parts::Merge;
use std::ops::Deref;
use std::sync::Arc;

/// The conditions that an answer is tested under.
#[derive(Clone, Copy, Debug)]
pub struct ScenarioSpec<S> {
    /// A short key, which misconceptions can match on.
    pub key: &'static str,
    /// A phrase that can follow a measurement in a verdict: "in steady state".
    pub description: &'static str,
    /// The lab settings that reproduce it, as typed on the command line: `failing=20`.
    pub knobs: &'static str,
    /// The system to simulate, including its faults.
    pub system: S,
}

/// The settings that a learner chose for one service.
#[derive(Clone, Copy, Debug)]
pub struct Chosen<S> {
    /// The settings.
    pub settings: S,
    /// Whether the learner chose the same settings for a service with different requirements.
    pub reused: bool,
}

/// A design's measurements, and how to obtain them by running an answer.
///
/// Implement it on the type that holds one run's measurements. [`Merge`] pools several runs, and objectives are always
/// checked on the pooled value. `answer` creates a new instance of the learner's answer each time it is called.
pub trait Experiment: Merge + Clone + Default + Send + 'static {
    /// The design's folder: `09-lease-service`.
    const FOLDER: &'static str;
    /// The contents of the design's `reached.toml`, which records the results of correct answers.
    const REACHED: &'static str;
    /// The number of runs that a trial starts with.
    const INITIAL_RUNS: u64;
    /// The number of runs doubles, up to this cap, while a result is too close to its limit to call.
    const MAX_RUNS: u64;
    /// Whether [`run`](Self::run) ignores its seed.
    const IS_DETERMINISTIC: bool = false;
    /// What to call the answer, if not a design or a policy.
    const ANSWER_NAME: Option<AnswerName> = None;
    /// The period from whose start the times of the [series](Self::series) are counted.
    const SERIES_PERIOD: &'static str = "the run";

    /// The system to simulate or, in a soak test, the incident to show (see [`focus`](Self::focus)).
    type System: Clone + Send + 'static;
    /// The answer under test.
    type Answer;
    /// The design's wrapper around [`Trial`], which has a method for each objective.
    type Trial: From<Trial<Self>>;

    /// Simulates the system with one seed and measures it.
    fn run(system: &Self::System, answer: &dyn Fn() -> Self::Answer, seed: u64) -> Self;

    /// Runs the answer next to a built-in one, on the same workload.
    fn replay(scenario: &ScenarioSpec<Self::System>, answer: &dyn Fn() -> Self::Answer, seed: u64) -> Replay;

    /// The lab settings that come closest to this scenario and answer.
    fn lab_settings(evidence: &Evidence<Self>) -> judge::replay::Lab;

    /// Summarises what the answer did, for a verdict that names no misconception.
    fn summary(evidence: &Evidence<Self>) -> String;

    /// What a failing policy did that bears on the unmet objective, as one short clause without statistics. It opens
    /// the verdict, whether or not that names a misconception.
    fn behaviour(_evidence: &Evidence<Self>, _unmet: &Objective) -> Option<&'static str> {
        None
    }

    /// Whether a policy was already doing this damage before the scenario's fault began, so that the headline must not
    /// blame the fault. `limit` is in the [unit](crate::trial::Metric::unit) of the objective's metric.
    fn fails_without_fault(_evidence: &Evidence<Self>, _unmet: &Objective, _limit: f64) -> bool {
        false
    }

    /// Details of a single run, to follow the [summary](Self::summary). It is given the run that the replay and the
    /// example show.
    fn run_details(_run: &Evidence<Self>) -> Option<String> {
        None
    }

    /// The measurements on which a failing answer is compared with the reference solution, for a verdict that names no
    /// misconception. List causes before their effects, and leave out anything that reveals the reference's settings.
    fn series(evidence: &Evidence<Self>) -> Vec<Series>;

    /// One real case of a failure in an operate step, or `None` if this run has no honest one.
    fn example(_run: &FailedRun<'_, Self>) -> Option<Draft> {
        None
    }

    /// Applies any settings in the answer to the system, before it is run.
    fn configure(system: Self::System, _answer: &dyn Fn() -> Self::Answer) -> Self::System {
        system
    }

    /// Calls the answer with made-up inputs and stores its responses, for feedback. To fail an answer on such
    /// inputs, use [`Invariants`](crate::invariants::Invariants).
    ///
    /// Runs are merged into the probed value, so [`Merge`] must leave the fields that this sets unchanged.
    fn probe(&mut self, _system: &Self::System, _answer: &dyn Fn() -> Self::Answer) {}

    /// For a scenario with generated faults: shrinks the schedule to a minimal one that still violates a requirement.
    fn shrink(
        _scenario: &ScenarioSpec<Self::System>,
        _answer: &dyn Fn() -> Self::Answer,
        _requirements: &[Arc<dyn Requirement<Self>>],
        _seed: u64,
    ) -> Option<MinimalFailure> {
        None
    }

    /// For a run with several parts, such as a soak test: selects the part to show for a missed objective.
    ///
    /// Such a run always simulates every part, so its [`System`](Self::System) is only this selector, and must not
    /// affect any metric. `summary`, `lab_settings` and `replay` receive it in place of the scenario's.
    fn focus(_unmet: &Objective) -> Option<Self::System> {
        None
    }

    /// The guiding question for a verdict that names no misconception.
    fn question(_evidence: &Evidence<Self>, unmet: &Objective) -> &'static str {
        unmet.ask
    }

    /// Says that the event that an objective times never happened. See [`judge::trial::Evidence::never_happened`].
    fn never_happened(_evidence: &Evidence<Self>, _objective: &Objective) -> Option<&'static str> {
        None
    }

    /// Whether a failure could have gained anything in return. If not, the verdict describes no trade-off.
    fn may_be_a_trade_off(_evidence: &Evidence<Self>) -> bool {
        true
    }

    /// Whether the answer beats a correct one on an objective that it met. Used only if `reached.toml` has no value.
    fn beats_correct_answer(_evidence: &Evidence<Self>, _met: &Objective) -> bool {
        true
    }

    /// Reports invalid output from the answer, such as NaN. This takes precedence over all objectives.
    fn invalid_output(_evidence: &Evidence<Self>) -> Option<Unfit> {
        None
    }

    /// A weakness to point out although the answer passes, where no limit separates it from a sound answer. Other
    /// tests may have failed, so it must name its scenario and speak only for that.
    fn warning(_evidence: &Evidence<Self>) -> Option<String> {
        None
    }

    /// Where the result was observed, for the verdict: "in steady state".
    fn description(evidence: &Evidence<Self>) -> &'static str {
        evidence.scenario.description
    }

    /// A note to print after the replay command.
    fn replay_note(_evidence: &Evidence<Self>) -> Option<String> {
        None
    }
}

/// A scenario and its pooled measurements. Objectives and misconceptions are computed from it.
pub struct Evidence<M: Experiment> {
    /// The scenario, with the answer's settings applied.
    pub scenario: ScenarioSpec<M::System>,
    /// The measurements, which the evidence also dereferences to.
    pub measured: M,
}

impl<M: Experiment> Deref for Evidence<M> {
    type Target = M;

    fn deref(&self) -> &M {
        &self.measured
    }
}

impl<M: Experiment> judge::trial::Evidence for Evidence<M> {
    const FOLDER: &'static str = M::FOLDER;
    const POOL: u64 = M::INITIAL_RUNS;
    const IS_DETERMINISTIC: bool = M::IS_DETERMINISTIC;
    const ANSWER_NAME: Option<AnswerName> = M::ANSWER_NAME;

    fn words(&self) -> &str {
        M::description(self)
    }

    fn scenario_key(&self) -> Option<&str> {
        Some(self.scenario.key)
    }

    fn lab(&self) -> judge::replay::Lab {
        M::lab_settings(self)
    }

    fn remark(&self) -> Option<String> {
        M::replay_note(self)
    }

    fn did(&self) -> String {
        M::summary(self)
    }

    fn ask(&self, unmet: &Objective) -> &'static str {
        M::question(self, unmet)
    }

    fn never_happened(&self, objective: &Objective) -> Option<&'static str> {
        M::never_happened(self, objective)
    }

    fn may_be_a_trade_off(&self) -> bool {
        M::may_be_a_trade_off(self)
    }

    fn bought(&self, met: &Objective) -> bool {
        M::beats_correct_answer(self, met)
    }

    fn reached(&self, test: &str, objective: &str) -> Option<f64> {
        reached_in(M::REACHED, test)?.get(objective)?.as_float()
    }

    fn unfit(&self) -> Option<Unfit> {
        M::invalid_output(self)
    }
}

/// One test's table in `reached.toml`.
pub(crate) fn reached_in(reached_toml: &str, test: &str) -> Option<toml::Value> {
    let mut tests: toml::Table = reached_toml
        .parse()
        .expect("reached.toml is invalid; regenerate it with `cargo xtask verify NN --accept-reached`");
    tests.remove(test)
}

/// Applies an answer's settings to a scenario.
pub(crate) fn configured<M: Experiment>(
    scenario: ScenarioSpec<M::System>,
    answer: &dyn Fn() -> M::Answer,
) -> ScenarioSpec<M::System> {
    ScenarioSpec { system: M::configure(scenario.system, answer), ..scenario }
}

/// A copy of `base` with one more run in it.
pub(crate) fn merged<M: Merge + Clone>(base: &M, run: &M) -> M {
    let mut both = base.clone();
    both.merge(run);
    both
}

/// Calls `run` with each of `runs` seeds and merges the results.
pub fn pool_runs<T: Merge + Default>(runs: u64, run: impl FnMut(u64) -> T) -> T {
    merge_runs(pool::seeds(runs).map(run))
}
