//! Test cases for the formulas in a calculate step.

pub use judge::formula::{Formula, Mistake};

/// One test case for a learner's formula.
pub struct Case<F> {
    /// The inputs, as the verdict describes them: "a cluster of 3".
    pub description: String,
    /// Calls the learner's formula.
    pub actual: F,
    /// The correct result.
    pub expected: f64,
    /// The largest absolute error that passes.
    pub tolerance: f64,
    /// The result that each known mistake would give.
    pub mistakes: Vec<(f64, &'static Mistake)>,
}

/// Adds [`Case`]s to a [`Formula`]. They run in order, and the verdict reports the first failure.
pub trait WithCases: Sized {
    /// Adds one case.
    #[must_use]
    fn case(self, case: Case<impl FnOnce() -> f64 + Send + 'static>) -> Self;

    /// Adds several cases.
    #[must_use]
    fn cases<F: FnOnce() -> f64 + Send + 'static>(self, cases: impl IntoIterator<Item = Case<F>>) -> Self {
        cases.into_iter().fold(self, Self::case)
    }
}

impl WithCases for Formula {
    fn case(self, case: Case<impl FnOnce() -> f64 + Send + 'static>) -> Self {
        let Case { description, actual, expected, tolerance, mistakes } = case;
        self.expect(&description, actual, expected, tolerance, &mistakes)
    }
}
