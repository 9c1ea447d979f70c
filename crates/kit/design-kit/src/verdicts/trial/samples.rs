//! Collects a trial's runs, one per seed, and pools them for the judge.

use super::AnswerFactory;
use crate::experiment::{Evidence, Experiment, ScenarioSpec, configured, merged};
use judge::guard::{self, Fault};
use judge::pool;
use judge::trial::{One, Pooled};
use std::sync::Arc;

/// The runs of one answer in one scenario.
#[derive(Clone)]
pub(super) struct Samples<M: Experiment> {
    scenario: ScenarioSpec<M::System>,
    /// Measurements that contain only the results of [`Experiment::probe`]. Runs are merged into a copy of it.
    probed: M,
    /// Each run's seed and measurements.
    runs: Vec<(u64, M)>,
}

impl<M: Experiment> Samples<M> {
    /// Probes the answer and makes the initial runs.
    pub(super) fn collect(scenario: ScenarioSpec<M::System>, answer: &AnswerFactory<M>) -> Result<Self, Fault> {
        let answer = Arc::clone(answer);
        guard::run(move || {
            let scenario = configured::<M>(scenario, &*answer);
            let mut probed = M::default();
            probed.probe(&scenario.system, &*answer);
            Samples { scenario, probed, runs: Vec::new() }.extended_to(M::INITIAL_RUNS, &*answer)
        })
    }

    /// Doubles the sample size, up to the cap.
    pub(super) fn doubled(self, answer: &AnswerFactory<M>) -> Result<Self, Fault> {
        let count = 2 * self.count();
        self.grown_to(count, answer)
    }

    /// Adds runs until there are `count`, up to the cap.
    pub(super) fn grown_to(self, count: u64, answer: &AnswerFactory<M>) -> Result<Self, Fault> {
        let (answer, count) = (Arc::clone(answer), count.min(M::MAX_RUNS));
        guard::run(move || self.extended_to(count, &*answer))
    }

    /// The same runs, described by another system.
    pub(super) fn with_system(mut self, system: M::System) -> Self {
        self.scenario.system = system;
        self
    }

    pub(super) fn count(&self) -> u64 {
        self.runs.len() as u64
    }

    pub(super) fn probed(&self) -> &M {
        &self.probed
    }

    /// Each run's seed and evidence.
    pub(super) fn separately(&self) -> Vec<(u64, Evidence<M>)> {
        let alone = |(seed, run): &(u64, M)| (*seed, self.evidence(merged(&self.probed, run)));
        self.runs.iter().map(alone).collect()
    }

    /// All runs merged.
    pub(super) fn merged(&self) -> Evidence<M> {
        let mut merged = self.probed.clone();
        for (_, run) in &self.runs {
            merged.merge(run);
        }
        self.evidence(merged)
    }

    /// All runs merged, plus the leave-one-out sets for the jackknife. Prefix and suffix merges keep this linear.
    pub(super) fn pooled(&self) -> Pooled<Evidence<M>> {
        let mut suffixes = vec![M::default()];
        for (_, run) in self.runs.iter().skip(1).rev() {
            suffixes.push(merged(&suffixes[suffixes.len() - 1], run));
        }
        let mut prefix = self.probed.clone();
        let mut runs = Vec::new();
        for ((seed, run), suffix) in self.runs.iter().zip(suffixes.iter().rev()) {
            let (alone, others) = (merged(&self.probed, run), merged(&prefix, suffix));
            prefix.merge(run);
            runs.push(One { seed: *seed, alone: self.evidence(alone), others: self.evidence(others) });
        }
        Pooled { together: self.evidence(prefix), runs }
    }

    fn extended_to(mut self, count: u64, answer: &dyn Fn() -> M::Answer) -> Self {
        for seed in pool::seeds(count).skip(self.runs.len()) {
            self.runs.push((seed, M::run(&self.scenario.system, answer, seed)));
        }
        self
    }

    fn evidence(&self, measured: M) -> Evidence<M> {
        Evidence { scenario: self.scenario.clone(), measured }
    }
}
