//! Tests one answer in one scenario, adding runs until the verdict no longer depends on the seeds.

mod metric;
mod samples;

use crate::experiment::{Evidence, Experiment, ScenarioSpec, configured};
use crate::replay::{self, Replay};
use judge::guard::Fault;
use judge::verdict::{TestId, Verdict};
use judge::{Bound, Report};
use metric::Limit;
use samples::Samples;
use std::panic::Location;
use std::sync::Arc;

pub use judge::trial::{Belief as Misconception, Objective};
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
        let Scenario { spec, misconceptions, select } = self;
        let answer: AnswerFactory<M> = Arc::new(move || select(answer()));
        let samples = Samples::collect(spec.clone(), &answer);
        let test = TestId::of(Location::caller());
        Trial { test, misconceptions, scenario: spec, answer, samples, requirements: Vec::new() }.into()
    }
}

/// An answer that is being checked.
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub struct Trial<M: Experiment> {
    test: TestId,
    misconceptions: &'static [Misconception<Evidence<M>>],
    scenario: ScenarioSpec<M::System>,
    answer: AnswerFactory<M>,
    samples: Result<Samples<M>, Fault>,
    requirements: Vec<Arc<dyn Requirement<M>>>,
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

    /// Whether the initial runs satisfy a condition. False if the answer panicked or timed out.
    pub fn satisfies(&self, condition: impl Fn(&Evidence<M>) -> bool) -> bool {
        self.samples.as_ref().is_ok_and(|samples| condition(&samples.merged()))
    }

    /// Asserts that the answer meets every objective. Also records a run for `cargo learn replay`, if one was
    /// requested.
    ///
    /// # Panics
    /// Fails the test with a verdict on the first objective that is not met.
    #[track_caller]
    pub fn assert_passes(&self) {
        let assessment = self.assess();
        assessment.replay(self.replayer());
        report_on(&assessment).assert_passes();
    }

    /// The name of [`Trial::assert_passes`] in earlier releases.
    #[doc(hidden)]
    #[track_caller]
    pub fn or_explain(&self) {
        self.assert_passes();
    }

    /// Returns the verdict without failing the test.
    pub fn verdict(&self) -> Verdict {
        M::reword(self.assess().verdict())
    }

    /// Returns the verdict and the data behind it, without failing the test.
    pub fn report(&self) -> Report {
        report_on(&self.assess())
    }

    /// The lab settings that come closest to this trial, or `None` if the answer panicked or timed out.
    pub fn lab(&self) -> Option<judge::replay::Lab> {
        self.assess().evidence().map(M::lab_settings)
    }

    /// Builds the replay for one seed.
    pub fn replay(&self, seed: u64) -> Replay {
        self.replayer()(seed)
    }

    /// Checks the requirements, doubling the number of runs while the result is too close to call.
    fn assess(&self) -> Assessment<M> {
        let mut samples = self.samples.clone();
        loop {
            let pooled = samples.as_ref().map(Samples::pooled).map_err(Clone::clone);
            let mut assessment = Assessment::of(self.test.clone(), self.misconceptions, pooled);
            for requirement in &self.requirements {
                assessment = requirement.check(assessment);
            }
            match samples {
                Ok(so_far) if assessment.is_open() && so_far.count() < M::MAX_RUNS => {
                    samples = so_far.doubled(&self.answer);
                }
                _ => return assessment,
            }
        }
    }

    /// Returns a closure that owns its data, because the judge runs a learner's code on another thread.
    fn replayer(&self) -> impl FnOnce(u64) -> Replay + Send + 'static {
        let (scenario, answer) = (self.scenario.clone(), Arc::clone(&self.answer));
        let requirements = self.requirements.clone();
        move |seed| {
            let scenario = configured::<M>(scenario, &*answer);
            let least = M::shrink(&scenario, &*answer, &requirements, seed);
            Replay { least, ..replay::with_animation(|| M::replay(&scenario, &*answer, seed)) }
        }
    }
}

fn report_on<M: Experiment>(assessment: &Assessment<M>) -> Report {
    let mut report = assessment.report();
    report.verdict = M::reword(report.verdict);
    report
}
