//! Checks that measured values fall inside the intervals that a claim predicts.

use super::with_confirmation;
use judge::claim::{self, Miss, Width};

/// The metrics that a claim can predict. Each value holds the learner's interval.
pub trait Prediction: Copy {
    /// Identifies the scenario that a metric is measured in.
    type Scenario;
    /// The measurements from running that scenario.
    type Results;

    /// Describes how to check this prediction.
    fn expectation(self) -> Expectation<Self::Scenario, Self::Results>;
}

/// A predicted interval, and how to measure the true value.
pub struct Expectation<S, R> {
    /// The metric's name in a verdict: "p99 latency".
    pub name: &'static str,
    /// The interval, in the unit that `measure` returns. By convention, times are in ms and percentages out of 100.
    pub interval: (f64, f64),
    /// How wide the interval may be.
    pub max_width: Width,
    /// The scenario to run.
    pub scenario: S,
    /// Computes the true value from the results.
    pub measure: fn(&R) -> f64,
    /// Replaces the standard guiding question when the value is outside the interval.
    pub ask: Option<&'static str>,
}

/// Checks one prediction. `run` simulates a scenario, and `annotate` tells the learner how to reproduce a miss.
///
/// # Errors
/// The interval is invalid or too wide, or the true value is outside it.
pub fn check_prediction<P: Prediction>(
    prediction: P,
    mut run: impl FnMut(&P::Scenario) -> P::Results,
    annotate: impl FnOnce(&P::Scenario, Miss) -> Miss,
) -> Result<(), Miss> {
    let Expectation { name, interval: (low, high), max_width, scenario, measure, ask } = prediction.expectation();
    let check = |value| claim::expectation(name, low, high, max_width, value);
    // Validate the interval before simulating anything.
    check(low).map_err(Miss::shown_nowhere)?;
    with_confirmation(|_| check(measure(&run(&scenario)))).map_err(|mut miss| {
        if let Some(ask) = ask {
            miss.ask = ask.into();
        }
        annotate(&scenario, miss)
    })
}

/// Checks a claim's two predictions with [`check_prediction`]. `ask_if_same` is the guiding question if both are about
/// the same metric.
///
/// # Errors
/// The first prediction that fails.
pub fn check_predictions<P: Prediction>(
    predictions: &[P; 2],
    ask_if_same: &str,
    mut run: impl FnMut(&P::Scenario) -> P::Results,
    annotate: impl Fn(&P::Scenario, Miss) -> Miss,
) -> Result<(), Miss> {
    claim::two_objectives(predictions, ask_if_same).map_err(Miss::shown_nowhere)?;
    for prediction in predictions {
        check_prediction(*prediction, &mut run, &annotate)?;
    }
    Ok(())
}
