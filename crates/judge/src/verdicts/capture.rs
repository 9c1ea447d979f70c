//! Runs a test function without the test harness and returns its verdict as JSON.
//!
//! Under `cargo test`, a test is identified by its file and thread, and a failing verdict panics. A WebAssembly caller
//! has no threads and cannot catch a panic, so it uses [`verdict_of`] instead.

use crate::guard::Fault;
use crate::verdict::TestId;
use serde::Serialize;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// How to run a test. Under `cargo test`, environment variables do this job.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Options {
    /// Report a failing configuration without searching for the cause.
    pub skip_diagnosis: bool,
    /// Record an [example](crate::example) of a failure.
    pub example: bool,
    /// Record a [replay](crate::replay).
    pub replay: bool,
    /// The replay's seed. It defaults to the one that the verdict cites.
    pub seed: Option<u64>,
    /// Guarded calls that return a fault instead of running, by the index from [`current_guarded_call`].
    ///
    /// This replaces unwinding in WebAssembly. A test is deterministic, so after a trap it can run again from the start
    /// and continue past the call that trapped.
    pub known_faults: BTreeMap<usize, Fault>,
}

/// What a test produced, as JSON.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Captured {
    /// The first failing verdict, or else the last one.
    pub verdict: Option<String>,
    /// The replay, if one was requested and the test has a single run to show.
    pub replay: Option<String>,
}

struct Capture {
    test: TestId,
    options: Options,
    captured: Captured,
    failed: bool,
    guarded_calls: usize,
    /// The indices of the guarded calls in progress, outermost first.
    active_calls: Vec<usize>,
}

thread_local! {
    static CURRENT: RefCell<Option<Capture>> = const { RefCell::new(None) };
}

/// Restores the enclosing capture, even if the test panics.
struct Restore(Option<Capture>);

impl Drop for Restore {
    fn drop(&mut self) {
        CURRENT.set(self.0.take());
    }
}

/// Runs `body` as the given test, and returns the JSON that `cargo test` would leave in `DSR_VERDICTS`: the first
/// failing verdict, or else the last one. Returns `None` if `body` never calls `assert_passes`.
///
/// While `body` runs, `assert_passes` on this thread neither panics nor writes a file.
pub fn verdict_of(test: TestId, body: impl FnOnce()) -> Option<String> {
    run(test, Options::default(), body).verdict
}

/// Like [`verdict_of`], with options.
pub fn run(test: TestId, options: Options, body: impl FnOnce()) -> Captured {
    let captured = Captured::default();
    let capture = Capture { test, options, captured, failed: false, guarded_calls: 0, active_calls: Vec::new() };
    let _restore = Restore(CURRENT.replace(Some(capture)));
    body();
    CURRENT.take().map(|capture| capture.captured).unwrap_or_default()
}

/// The options of the test that is being captured on this thread, or the defaults if there is none.
pub fn options() -> Options {
    with_capture(|capture| capture.options.clone()).unwrap_or_default()
}

/// The index of the innermost [guarded call](crate::guard::run) in progress. After a trap, that is the call to blame.
pub fn current_guarded_call() -> Option<usize> {
    with_capture(|capture| capture.active_calls.last().copied())?
}

/// Starts a guarded call, unless its fault is already known.
pub(crate) fn enter_guard() -> Result<(), Fault> {
    let enter = |capture: &mut Capture| {
        let index = capture.guarded_calls;
        capture.guarded_calls += 1;
        if let Some(fault) = capture.options.known_faults.get(&index) {
            return Err(fault.clone());
        }
        capture.active_calls.push(index);
        Ok(())
    };
    with_capture(enter).unwrap_or(Ok(()))
}

pub(crate) fn leave_guard() {
    with_capture(|capture| capture.active_calls.pop());
}

pub(crate) fn record_replay(json: String) {
    with_capture(|capture| capture.captured.replay = Some(json));
}

fn with_capture<T>(access: impl FnOnce(&mut Capture) -> T) -> Option<T> {
    CURRENT.with_borrow_mut(|capture| capture.as_mut().map(access))
}

/// The test that is being captured on this thread, if any.
pub(crate) fn current_test() -> Option<TestId> {
    CURRENT.with_borrow(|capture| Some(capture.as_ref()?.test.clone()))
}

/// Gives a verdict to this thread's capture. Returns false if there is none.
pub(crate) fn record(verdict: &impl Serialize, passed: bool) -> bool {
    CURRENT.with_borrow_mut(|capture| {
        let Some(capture) = capture else { return false };
        if !capture.failed {
            capture.captured.verdict = Some(serde_json::to_string(verdict).expect("a verdict can be serialised"));
            capture.failed = !passed;
        }
        true
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Kind, Verdict};
    use std::panic::{Location, catch_unwind};

    fn id(test: &str) -> TestId {
        TestId { step: "step3_operate".into(), test: test.into() }
    }

    fn captured(body: impl FnOnce()) -> Option<Verdict> {
        verdict_of(id("captured"), body).map(|json| serde_json::from_str(&json).unwrap())
    }

    #[test]
    fn the_verdict_names_the_given_test() {
        let verdict = captured(|| Verdict::pass("99-x", &TestId::of(Location::caller())).assert_passes());
        assert_eq!(verdict, Some(Verdict::pass("99-x", &id("captured"))));
    }

    #[test]
    fn the_first_failure_is_returned_instead_of_panicking() {
        let verdict = captured(|| {
            Verdict::pass("99-x", &id("first")).assert_passes();
            Verdict::fail("99-x", &id("second"), Kind::Trade).assert_passes();
            Verdict::pass("99-x", &id("third")).assert_passes();
        });
        assert_eq!(verdict, Some(Verdict::fail("99-x", &id("second"), Kind::Trade)));
    }

    #[test]
    fn a_known_fault_replaces_only_its_own_call() {
        let fault = Fault::Panic("trapped".into());
        let options = Options { known_faults: [(1, fault.clone())].into(), ..Options::default() };
        run(id("rerun"), options, || {
            let results = [0, 1, 2].map(|index| crate::guard::run(move || index));
            assert_eq!(results, [Ok(0), Err(fault), Ok(2)]);
            assert_eq!(current_guarded_call(), None);
        });
    }

    #[test]
    fn a_test_that_asserts_nothing_has_no_verdict() {
        assert_eq!(captured(|| {}), None);
    }

    #[test]
    fn the_capture_ends_when_the_test_panics() {
        assert!(catch_unwind(|| captured(|| panic!("broken test"))).is_err());
        assert_eq!(current_test(), None);
        assert!(catch_unwind(|| Verdict::fail("99-x", &id("later"), Kind::Trade).assert_passes()).is_err());
    }
}
