//! Checks a calculate step with a correct formula that has one random error.

use crate::answers::for_random;
use crate::remeasure::observations;
use judge::formula::Formula;
use proptest::prelude::*;
use std::sync::Mutex;

/// Multiplies one of a formula's results by a factor. Each test needs its own.
pub(crate) struct Corrupter(Mutex<State>);

struct State {
    /// How many results to leave unchanged first.
    skip: usize,
    factor: f64,
    calls: usize,
    /// The wrong result, once it has been returned.
    wrong: Option<f64>,
}

impl Corrupter {
    pub(crate) const fn new() -> Self {
        Corrupter(Mutex::new(State { skip: 0, factor: 1.0, calls: 0, wrong: None }))
    }

    /// Returns the correct result, unless this is the call to get wrong.
    pub(crate) fn apply(&self, correct: f64) -> f64 {
        let mut state = self.0.lock().unwrap();
        state.calls += 1;
        if state.calls != state.skip + 1 {
            return correct;
        }
        let wrong = correct * state.factor;
        *state.wrong.insert(wrong)
    }

    /// Asserts that the step fails exactly when a result was wrong, and reports that result. `step` must check a
    /// formula that passes its results, all finite and non-zero, through [`Corrupter::apply`]. Only the first `cases`
    /// results are judged: any later call applies the formula to the design.
    pub(crate) fn assert_errors_are_reported(&self, cases: usize, step: fn() -> Formula) {
        let factors = prop_oneof![0.5..0.999, 1.001..2.0];
        for_random(24, (0..8_usize, factors), |(skip, factor)| {
            *self.0.lock().unwrap() = State { skip, factor, calls: 0, wrong: None };
            let report = step().report();
            let wrong = self.0.lock().unwrap().wrong.filter(|_| skip < cases);
            assert_eq!(
                (report.passed, report.failed_part.is_some()),
                (wrong.is_none(), wrong.is_some())
            );
            assert_eq!(observations(&report), wrong.map(|value| ("result", value)).as_slice());
            // The other cases are right, which rules out every known mistake.
            assert_eq!(report.misconception, None);
            report
        });
    }
}
