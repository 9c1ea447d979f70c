//! Checks a trial's report by running its seeds again, without the framework's pooling or the judge's statistics.

use design_kit::experiment::{Evidence, Experiment, ScenarioSpec};
use design_kit::trial::Scenario;
use judge::report::{Direction, ObjectiveResult};
use judge::{Bound, Report};

/// An objective as the test defines it, independently of the design's metric.
pub(crate) struct Expected<M: Experiment> {
    pub(crate) key: &'static str,
    pub(crate) unit: &'static str,
    pub(crate) bound: Bound<f64>,
    pub(crate) measure: fn(&Evidence<M>) -> f64,
}

/// One answer's runs in one scenario.
struct Runs<M: Experiment> {
    spec: ScenarioSpec<M::System>,
    by_seed: Vec<(u64, M)>,
}

impl<M: Experiment> Runs<M> {
    /// Measures the pool of the runs whose seeds are included.
    fn measure(&self, objective: &Expected<M>, includes: impl Fn(u64) -> bool) -> f64 {
        let mut measured = M::default();
        for (_, run) in self.by_seed.iter().filter(|(seed, _)| includes(*seed)) {
            measured.merge(run);
        }
        (objective.measure)(&Evidence { scenario: self.spec.clone(), measured })
    }

    fn seeds(&self) -> impl Iterator<Item = u64> {
        self.by_seed.iter().map(|(seed, _)| *seed)
    }

    /// The jackknife standard error, from its definition.
    fn standard_error(&self, objective: &Expected<M>) -> f64 {
        let without = |omitted| self.measure(objective, |seed| seed != omitted);
        let estimates: Vec<f64> = self.seeds().map(without).collect();
        let n = estimates.len() as f64;
        let mean = estimates.iter().sum::<f64>() / n;
        let variance = estimates.iter().map(|x| (x - mean).powi(2)).sum::<f64>() / n;
        ((n - 1.0) * variance).sqrt()
    }

    fn assert_agrees(&self, reported: &ObjectiveResult, objective: &Expected<M>) {
        let Expected { key, unit, bound, .. } = *objective;
        let reported_bound = match reported.direction {
            Direction::AtMost => Bound::AtMost(reported.limit),
            Direction::AtLeast => Bound::AtLeast(reported.limit),
        };
        assert_eq!(
            (&*reported.key, reported.unit.as_deref(), reported_bound),
            (key, Some(unit), bound)
        );

        let value = self.measure(objective, |_| true);
        assert_eq!(reported.value, value, "{key}: value");

        let fails_alone = |only: &u64| !bound.holds(self.measure(objective, |seed| seed == *only));
        let failing: Vec<u64> = self.seeds().filter(fails_alone).collect();
        assert_eq!(reported.failing_seeds, failing, "{key}: failing seeds");

        // The two calculations add the same numbers in a different order, so they can differ by rounding.
        let (error, noise) = (self.standard_error(objective), reported.uncertainty.unwrap());
        let rounding = 1e-9 * (error + value.abs());
        assert!(
            (noise.standard_error - error).abs() <= rounding,
            "{key}: {noise:?}, but the error is {error}"
        );

        let allowed_failures = match (bound, unit) {
            (Bound::AtLeast(success_rate), "%") => 100.0 - success_rate,
            _ => bound.limit(),
        };
        let is_met = bound.holds(value) || (value - bound.limit()).abs() <= (1.5 * error).min(allowed_failures);
        assert_eq!(reported.met, is_met, "{key}: outcome");
    }
}

/// Asserts that `report` is true of `answer` in `scenario`.
pub(crate) fn assert_report_is_true<A, M: Experiment>(
    report: &Report,
    scenario: Scenario<A, M>,
    answer: fn() -> A,
    objectives: &[Expected<M>],
) {
    let answer = || (scenario.select)(answer());
    let spec = ScenarioSpec { system: M::configure(scenario.spec.system.clone(), &answer), ..scenario.spec };
    let reported_key = report.scenario.as_ref().and_then(|s| s.key.as_deref());
    assert_eq!(
        (reported_key, report.description()),
        (Some(spec.key), Some(spec.description)),
        "{report}"
    );

    let seeds = &report.evidence.seeds;
    assert!(seeds.is_sorted_by(|a, b| a < b), "a seed is repeated: {seeds:?}");
    assert_eq!(report.runs, seeds.len() as u64);
    assert!((M::INITIAL_RUNS..=M::MAX_RUNS).contains(&report.runs));

    let by_seed = seeds
        .iter()
        .map(|&seed| (seed, M::run(&spec.system, &answer, seed)))
        .collect();
    let runs = Runs { spec, by_seed };
    assert_eq!(report.objectives.len(), objectives.len());
    for (reported, objective) in report.objectives.iter().zip(objectives) {
        runs.assert_agrees(reported, objective);
    }

    let first_unmet = report.objectives.iter().position(|objective| !objective.met);
    assert_eq!(report.passed, first_unmet.is_none());
    let deciding = &report.objectives[..first_unmet.map_or(objectives.len(), |i| i + 1)];
    assert!(
        report.runs == M::MAX_RUNS || deciding.iter().all(|objective| objective.conclusive),
        "the trial stopped adding runs while its result was too close to call"
    );
}

/// The key and value of each of a report's observations.
pub(crate) fn observations(report: &Report) -> Vec<(&str, f64)> {
    report
        .evidence
        .observations
        .iter()
        .map(|o| (&*o.key, o.value))
        .collect()
}
