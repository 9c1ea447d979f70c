//! The quantities that a test can set limits on.

use super::Assessment;
use crate::experiment::{Evidence, Experiment};
use judge::Bound;
use judge::trial::Objective;

/// An objective of type `T`, with how to measure and print it.
///
/// A verdict reads "{value} {phrase} {scenario} (limit …)", as in "2.5% of requests failed in steady state (limit 1%)".
pub struct Metric<M: Experiment, T> {
    /// The objective's key, axis, name and guiding question.
    pub objective: Objective,
    /// Computes the value from the pooled runs.
    pub measure: fn(&Evidence<M>) -> T,
    /// Converts a value to a number, for statistics and for `reached.toml`.
    pub to_number: fn(T) -> f64,
    /// The unit of that number: `ms`, `%`, or empty for a count or ratio.
    pub unit: &'static str,
    /// Formats a value with its unit. It is given the limit so that it can add digits to tell the two apart.
    pub format: fn(value: T, limit: T) -> String,
    /// The words that follow the value: "of requests failed".
    pub phrase: &'static str,
}

/// Lets a misconception test which objective was missed: `*unmet == DOWNTIME`.
impl<M: Experiment, T> PartialEq<Metric<M, T>> for Objective {
    fn eq(&self, metric: &Metric<M, T>) -> bool {
        *self == metric.objective
    }
}

/// A limit on a metric of any type.
pub trait Requirement<M: Experiment>: Send + Sync {
    /// Whether the evidence meets the limit, with no allowance for sampling noise.
    fn is_met(&self, evidence: &Evidence<M>) -> bool;

    /// The measured value, in the metric's unit.
    fn value(&self, evidence: &Evidence<M>) -> f64;

    /// The measured value in words: "2.5% of requests failed".
    fn describe(&self, evidence: &Evidence<M>) -> String;

    /// Adds this requirement to the judge's assessment.
    fn check(&self, assessment: Assessment<M>) -> Assessment<M>;
}

pub(super) struct Limit<M: Experiment, T: 'static> {
    pub(super) metric: &'static Metric<M, T>,
    pub(super) bound: Bound<T>,
}

impl<M: Experiment, T: PartialOrd + Copy + Send + Sync> Requirement<M> for Limit<M, T> {
    fn is_met(&self, evidence: &Evidence<M>) -> bool {
        self.bound.holds((self.metric.measure)(evidence))
    }

    fn value(&self, evidence: &Evidence<M>) -> f64 {
        (self.metric.to_number)((self.metric.measure)(evidence))
    }

    fn describe(&self, evidence: &Evidence<M>) -> String {
        let Metric { measure, format, phrase, .. } = self.metric;
        format!("{} {phrase}", format(measure(evidence), self.bound.limit()))
    }

    fn check(&self, assessment: Assessment<M>) -> Assessment<M> {
        let Metric { objective, measure, to_number, unit, format, phrase } = self.metric;
        let format = |value| format(value, self.bound.limit());
        let assessment = assessment.look(objective, self.bound, measure, to_number, format, phrase);
        assessment.in_unit(unit)
    }
}
