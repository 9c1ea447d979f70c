//! The definition of a reality check, and Monte Carlo prediction intervals to compare measurements against.

use crate::machine::{Host, Program};
use anyhow::Result;
use std::collections::BTreeMap;

/// Run parameters and calibration results. Each key includes its unit.
pub(crate) type Settings = BTreeMap<String, f64>;

/// Raw measurements by name.
pub(crate) type Samples = BTreeMap<String, Vec<f64>>;

/// One reality check.
pub(crate) struct Check {
    /// The command-line id: `R1`.
    pub(crate) id: &'static str,
    /// A short title.
    pub(crate) title: &'static str,
    /// The question that the check answers.
    pub(crate) question: &'static str,
    /// Its page in the book, below `src/`.
    pub(crate) page: &'static str,
    /// Required servers and their minimum versions.
    pub(crate) needs: &'static [(&'static Program, &'static str)],
    /// A description of one trial.
    pub(crate) trial: &'static str,
    /// The number of trials by default and with `--quick`.
    pub(crate) trials: (u32, u32),
    /// Estimates the duration in seconds for a number of trials.
    pub(crate) seconds: fn(u32) -> f64,
    /// The metrics compared with the models.
    pub(crate) metrics: &'static [Metric],
    /// The model's assumptions, at least one of which is false if the measurements disagree.
    pub(crate) assumes: &'static [&'static str],
    /// What the experiment cannot show.
    pub(crate) limitations: &'static str,
    /// Measures the machine-specific model parameters, given the server versions.
    pub(crate) calibrate: fn(&Host, &BTreeMap<String, String>, &mut Settings) -> Result<()>,
    /// Computes the models' predictions deterministically.
    pub(crate) expect: fn(&Settings) -> Vec<Expectation>,
    /// Verifies the steady state, injects the fault and measures the result.
    pub(crate) measure: fn(&Host, &Settings) -> Result<Samples>,
}

/// A metric to compare with the models.
pub(crate) struct Metric {
    /// Its name in a report.
    pub(crate) key: &'static str,
    /// A description of the metric.
    pub(crate) text: &'static str,
    /// Its unit.
    pub(crate) unit: &'static str,
    /// Decimal places to display.
    pub(crate) digits: usize,
    /// Whether it affects the verdict. Metrics near a tipping point vary too much between machines.
    pub(crate) judged: bool,
    /// The key of the samples that it summarises, or empty if there are none in the same unit.
    pub(crate) values: &'static str,
    /// Computes the metric from the samples.
    pub(crate) of: fn(&Samples) -> f64,
}

/// A model's prediction interval. The first model for each metric determines the verdict.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub(crate) struct Expected {
    /// The model as `name: description`. Figures show only the name.
    pub(crate) model: String,
    /// The lower bound.
    pub(crate) low: f64,
    /// The upper bound.
    pub(crate) high: f64,
}

/// A metric's key and a prediction for it.
pub(crate) type Expectation = (&'static str, Expected);

/// Creates a prediction.
pub(crate) fn expects(question: &'static str, model: &str, (low, high): (f64, f64)) -> Expectation {
    // Round to six decimal places to keep reports readable.
    let rounded = |value: f64| (value * 1e6).round() / 1e6;
    (
        question,
        Expected { model: model.into(), low: rounded(low), high: rounded(high) },
    )
}

impl Expected {
    /// Whether the interval contains `value`, allowing for rounding error.
    pub(crate) fn holds(&self, value: f64) -> bool {
        let tolerance = 1e-6 * (1.0 + value.abs());
        self.low - tolerance <= value && value <= self.high + tolerance
    }
}

/// Simulated runs per interval. A real run falls outside their range by chance about once in 250.
pub(crate) const RUNS: u64 = 500;

/// Returns the range of each metric over many seeds. `run` must simulate an experiment as long as the real one.
pub(crate) fn intervals<const N: usize>(run: impl Fn(u64) -> [f64; N] + Sync) -> [(f64, f64); N] {
    let seeds: Vec<u64> = (1..=RUNS).collect();
    let mut ends = [(f64::INFINITY, f64::NEG_INFINITY); N];
    for values in sim::sweep(&seeds, |seed| run(*seed)) {
        for ((low, high), value) in ends.iter_mut().zip(values) {
            (*low, *high) = (low.min(value), high.max(value));
        }
    }
    ends
}

/// Widens an interval on both sides to allow for unmodelled effects.
pub(crate) fn widen((low, high): (f64, f64), by: f64) -> (f64, f64) {
    ((low - by).max(0.0), high + by)
}

/// The mean of some values.
pub(crate) fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len().max(1) as f64
}

/// The nearest-rank quantile, or NaN for an empty list.
pub(crate) fn quantile(values: &[f64], share: f64) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    let place = (share * sorted.len() as f64).ceil() as usize;
    sorted.get(place.max(1) - 1).copied().unwrap_or(f64::NAN)
}
