//! Draws random answers and passes them to the checker.

use judge::Report;
use proptest::strategy::Strategy;
use proptest::test_runner::{Config, TestRunner};
use std::cell::RefCell;
use std::sync::Mutex;

/// Holds an answer's parameters. The checker takes a function pointer, which cannot capture them, and calls it on
/// another thread. Each test needs its own.
pub(crate) struct Drawn<T>(Mutex<Option<T>>);

impl<T: Copy> Drawn<T> {
    pub(crate) const fn new() -> Self {
        Drawn(Mutex::new(None))
    }

    pub(crate) fn set(&self, parameters: T) {
        *self.0.lock().unwrap() = Some(parameters);
    }

    pub(crate) fn get(&self) -> T {
        self.0.lock().unwrap().expect("an answer has been drawn")
    }
}

/// Calls `check` on `cases` random values. The reports that it returns must include a pass and a failure, so that
/// neither half of a property goes untested.
pub(crate) fn for_random<S: Strategy>(cases: u32, strategy: S, check: impl Fn(S::Value) -> Report) {
    let outcomes = RefCell::new(Vec::new());
    // Every step of shrinking would run the simulator again.
    let mut runner = TestRunner::new(Config { max_shrink_iters: 0, ..test_support::cases(cases) });
    let result = runner.run(&strategy, |value| {
        let report = check(value);
        assert!(
            !report.passed || report.misconception.is_none(),
            "a pass names a misconception"
        );
        outcomes.borrow_mut().push(report.passed);
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    let outcomes = outcomes.into_inner();
    assert!(
        outcomes.contains(&true) && outcomes.contains(&false),
        "every answer had the same outcome; widen the ranges or draw more cases: {outcomes:?}"
    );
}
