//! Measures the value that a claim predicts.

use super::metric::{Limit, Metric, Requirement};
use super::{Assessment, Trial};
use crate::experiment::Experiment;
use judge::Report;

/// A claim gets this many times the initial runs, because it has no limit to decide when to stop.
const RUNS_FACTOR: u64 = 4;

/// The measured value of a claim.
#[must_use = "call `record`, or nothing is reported"]
pub struct ClaimMeasurement(Report);

impl ClaimMeasurement {
    /// Passes the value to `cargo learn claim`.
    ///
    /// # Panics
    /// Fails the test if the answer could not be measured, for example because it panicked.
    #[track_caller]
    pub fn record(self) {
        self.0.assert_passes();
    }

    /// Returns the report without failing the test.
    pub fn report(self) -> Report {
        self.0
    }
}

impl<M: Experiment> Trial<M> {
    /// Measures a metric without setting a limit on it.
    pub fn measure<T>(&self, metric: &'static Metric<M, T>) -> ClaimMeasurement
    where
        T: PartialOrd + Copy + Send + Sync + 'static,
    {
        let initial = self.samples.clone();
        let samples = match initial.and_then(|runs| runs.grown_to(RUNS_FACTOR * M::INITIAL_RUNS, &self.answer)) {
            Ok(samples) => samples,
            Err(fault) => return ClaimMeasurement(Report::of_fault(M::FOLDER, &self.test, &fault)),
        };
        // Using the value as its own limit reuses the judge's formatting and error estimate.
        let pooled = samples.pooled();
        let limit = Limit { metric, bound: judge::at_most((metric.measure)(&pooled.together)) };
        let mut report = limit.check(Assessment::of(self.test.clone(), &[], Ok(pooled))).report();
        report.verdict.measured.clear();
        report.measurement = report.objectives.pop().map(Into::into);
        ClaimMeasurement(report)
    }
}
