//! Tests one answer in one scenario, adding runs until the verdict no longer depends on the seeds.
//!
//! [`judge::trial`] explains how the runs are pooled and when there are enough, with a worked example.

mod behaviour;
mod cause;
mod choice;
mod define;
mod example;
mod measurement;
mod metric;
mod samples;
#[cfg(test)]
mod tests;

use crate::divergence;
use crate::experiment::{Evidence, Experiment, ScenarioSpec, configured, reached_in};
use crate::invariants::with_failure_row;
use crate::replay::{self, Replay};
use judge::guard::Fault;
use judge::report::{RECORD_SERIES, SKIP_DIAGNOSIS};
use judge::verdict::{TestId, Verdict};
use judge::{Bound, Report};
use metric::Limit;
use samples::Samples;
use std::env;
use std::io::{self, Write};
use std::panic::Location;
use std::sync::Arc;
use std::sync::Once;

pub use behaviour::first_true;
pub use choice::{ChoiceScenario, Setting};
pub use judge::trial::{Misconception, Objective};
pub use measurement::ClaimMeasurement;
pub use metric::{Metric, Requirement};

/// Creates a new instance of the learner's answer.
type AnswerFactory<M> = Arc<dyn Fn() -> <M as Experiment>::Answer + Send + Sync>;
/// The judge's assessment of a fixed set of runs.
type Assessment<M> = judge::trial::Trial<Evidence<M>>;

/// A scenario that is ready to run a learner's answer, of type `A`.
pub struct Scenario<A: 'static, M: Experiment> {
    /// The conditions.
    pub spec: ScenarioSpec<M::System>,
    /// The misconceptions that a failure can be attributed to. The first match wins.
    pub misconceptions: &'static [Misconception<Evidence<M>>],
    /// Extracts the part of the answer that this scenario tests.
    pub select: fn(A) -> M::Answer,
}

impl<A: 'static, M: Experiment> Scenario<A, M> {
    /// Runs your answer in this scenario with several seeds, calling `answer` again for each run.
    #[track_caller]
    pub fn run(self, answer: fn() -> A) -> M::Trial {
        self.start(answer, &[]).into()
    }

    #[track_caller]
    fn start(self, answer: impl Fn() -> A + Send + Sync + 'static, settings: &'static [Setting<M>]) -> Trial<M> {
        let Scenario { spec, misconceptions, select } = self;
        let answer: AnswerFactory<M> = Arc::new(move || select(answer()));
        let samples = Samples::collect(spec.clone(), &answer);
        let test = TestId::of(Location::caller());
        Trial {
            test,
            misconceptions,
            settings,
            scenario: spec,
            answer,
            samples,
            requirements: Vec::new(),
            has_tolerance: true,
        }
    }
}

/// An answer that is being checked.
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub struct Trial<M: Experiment> {
    test: TestId,
    misconceptions: &'static [Misconception<Evidence<M>>],
    /// Empty unless the answer is a configuration.
    settings: &'static [Setting<M>],
    scenario: ScenarioSpec<M::System>,
    answer: AnswerFactory<M>,
    samples: Result<Samples<M>, Fault>,
    requirements: Vec<Arc<dyn Requirement<M>>>,
    has_tolerance: bool,
}

impl<M: Experiment> Trial<M> {
    /// Requires a metric to stay within a bound. Requirements are checked in the order they are added.
    pub fn require<T>(mut self, metric: &'static Metric<M, T>, bound: Bound<T>) -> Self
    where
        T: PartialOrd + Copy + Send + Sync + 'static,
    {
        self.requirements.push(Arc::new(Limit { metric, bound }));
        self
    }

    /// Adds a cost to the scorecard, with no limit. It changes no verdict, and lower is better.
    pub fn record_cost(self, metric: &'static Metric<M, f64>) -> Self {
        self.require(metric, Bound::AtMost(f64::INFINITY))
    }

    /// Fails a result that misses its limit, even by less than the noise. Otherwise, an answer that varies widely between
    /// runs could satisfy two customers that conflict.
    pub fn without_tolerance(self) -> Self {
        Trial { has_tolerance: false, ..self }
    }

    /// Whether the initial runs satisfy a condition. False if the answer panicked or timed out.
    pub fn satisfies(&self, condition: impl Fn(&Evidence<M>) -> bool) -> bool {
        self.samples.as_ref().is_ok_and(|samples| condition(&samples.merged()))
    }

    /// Asserts that the answer meets every objective. Also records a run for `cargo learn replay`, if one was
    /// requested.
    ///
    /// # Panics
    /// Fails the test with a verdict on the first objective that is not met, and an example of it.
    #[track_caller]
    pub fn assert_passes(&self) {
        let (samples, mut assessment) = self.sample_and_assess();
        // A configuration makes no decisions to show. Its failure gets a diagnosis instead.
        let may_have_example = self.settings.is_empty() && assessment.report().unmet().is_some();
        let is_requested = judge::example::is_requested();
        // The example comes first, because the replay must show the same run.
        let example = if let Ok(samples) = samples
            && may_have_example
            && (is_requested || judge::replay::wants_cited_run())
        {
            example::find(self, samples, &assessment)
        } else {
            None
        };
        if let Some(example) = &example {
            assessment = assessment.citing(example.seed);
        }
        assessment.replay(self.replayer(&assessment));
        // `cargo test` would show nothing until the diagnosis ends, so bypass its output capture.
        if self.needs_diagnosis(&assessment) && env::var_os("DSR_VERDICTS").is_none() {
            static NOTICE: Once = Once::new();
            NOTICE.call_once(|| _ = writeln!(io::stderr(), "A test has failed. Looking for the cause …"));
        }
        let mut report = self.report_on(assessment);
        report.example = if is_requested { example } else { None };
        report.example_pending = may_have_example && !is_requested;
        report.assert_passes();
    }

    /// Returns the verdict without failing the test.
    pub fn verdict(&self) -> Verdict {
        self.report().verdict
    }

    /// Returns the verdict and the data behind it, without failing the test.
    pub fn report(&self) -> Report {
        self.report_on(self.assess())
    }

    /// The lab settings that come closest to this trial, or `None` if the answer panicked or timed out.
    pub fn lab(&self) -> Option<judge::replay::Lab> {
        self.assess().evidence().map(M::lab_settings)
    }

    /// Builds the replay for one seed.
    pub fn replay(&self, seed: u64) -> Replay {
        self.replayer(&self.assess())(seed)
    }

    fn assess(&self) -> Assessment<M> {
        self.sample_and_assess().1
    }

    /// Checks the requirements, doubling the number of runs while the result is too close to call.
    fn sample_and_assess(&self) -> (Result<Samples<M>, Fault>, Assessment<M>) {
        let mut samples = self.samples.clone();
        let assessment = loop {
            let assessment = self.check(&samples);
            match samples {
                Ok(so_far) if assessment.is_open() && so_far.count() < M::MAX_RUNS => {
                    samples = so_far.doubled(&self.answer);
                }
                _ => break assessment,
            }
        };
        let Some(system) = Self::focus(&assessment) else {
            return (samples, assessment);
        };
        let focused = samples.map(|samples| samples.with_system(system));
        let assessment = self.check(&focused);
        (focused, assessment)
    }

    /// See [`Experiment::focus`].
    fn focus(assessment: &Assessment<M>) -> Option<M::System> {
        assessment.unmet_objective().and_then(M::focus)
    }

    /// Checks the requirements on a fixed set of runs.
    fn check(&self, samples: &Result<Samples<M>, Fault>) -> Assessment<M> {
        let pooled = samples.as_ref().map(Samples::pooled).map_err(Clone::clone);
        let assessment = Assessment::of(self.test.clone(), self.misconceptions, pooled);
        let requirements = self.requirements.iter();
        let assessment = requirements.fold(assessment, |assessment, requirement| requirement.check(assessment));
        if self.has_tolerance {
            assessment
        } else {
            assessment.without_tolerance()
        }
    }

    /// Whether the answer is a configuration that missed an objective.
    fn needs_diagnosis(&self, assessment: &Assessment<M>) -> bool {
        !self.settings.is_empty() && assessment.report().unmet().is_some()
    }

    /// Builds the report, with the cause of a failure if one can be confirmed.
    fn report_on(&self, mut assessment: Assessment<M>) -> Report {
        let needs_diagnosis = self.needs_diagnosis(&assessment);
        let skipped = env::var_os(SKIP_DIAGNOSIS).is_some() || judge::capture::options().skip_diagnosis;
        let cause = (needs_diagnosis && !skipped).then(|| cause::find(self, &assessment));
        if needs_diagnosis {
            assessment = assessment.attributed_to(cause.as_ref().and_then(|cause| cause.misconception));
        }
        let mut report = assessment.report();
        report.diagnosis_pending = needs_diagnosis && skipped;
        let series = || assessment.evidence().map_or_else(Vec::new, M::series);
        if let Some(unmet) = assessment.unmet_objective()
            && report.unmet().is_some()
            && report.misconception.is_none()
        {
            let mut related = series();
            related.retain(|series| series.bears_on(unmet));
            let divergence = divergence::describe(&related, &self.reference_series(), M::SERIES_PERIOD);
            let details = assessment
                .cited_run()
                .and_then(|run| Some(format!("with seed {}, {}", run.seed, M::run_details(&run.alone)?)));
            for line in details
                .into_iter()
                .chain(divergence)
                .chain(cause.as_ref().map(cause::Cause::describe_settings))
            {
                report.verdict.instead += &format!("\n{line}");
            }
            report.evidence.settings = cause
                .iter()
                .flat_map(|cause| &cause.settings)
                .map(ToString::to_string)
                .collect();
        }
        if env::var_os(RECORD_SERIES).is_some() {
            report.evidence.series = divergence::record(series());
        }
        if report.passed {
            report.warnings.extend(assessment.evidence().and_then(M::warning));
        }
        if self.settings.is_empty() {
            behaviour::add_to(&mut report, &assessment);
        }
        with_failure_row(report)
    }

    fn reference_series(&self) -> divergence::Recorded {
        let recorded = reached_in(M::REACHED, &self.test.test).and_then(|test| test.get("series").cloned());
        recorded.and_then(|series| series.try_into().ok()).unwrap_or_default()
    }

    /// Returns a closure that owns its data, because the judge runs a learner's code on another thread.
    fn replayer(&self, assessment: &Assessment<M>) -> impl FnOnce(u64) -> Replay + Send + 'static {
        let system = Self::focus(assessment).unwrap_or_else(|| self.scenario.system.clone());
        let (scenario, answer) = (ScenarioSpec { system, ..self.scenario }, Arc::clone(&self.answer));
        let requirements = self.requirements.clone();
        move |seed| {
            let scenario = configured::<M>(scenario, &*answer);
            let least = M::shrink(&scenario, &*answer, &requirements, seed);
            Replay { least, ..replay::with_animation(|| M::replay(&scenario, &*answer, seed)) }
        }
    }
}
