//! Runs a test function without the test harness and returns its verdict as JSON.
//!
//! Under `cargo test`, a test is identified by its file and thread, and a failing verdict panics. A WebAssembly caller
//! has no threads and cannot catch a panic, so it uses [`verdict_of`] instead.

use crate::verdict::TestId;
use serde::Serialize;
use std::cell::RefCell;

struct Capture {
    test: TestId,
    json: Option<String>,
    failed: bool,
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
    let _restore = Restore(CURRENT.replace(Some(Capture { test, json: None, failed: false })));
    body();
    CURRENT.take()?.json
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
            capture.json = Some(serde_json::to_string(verdict).expect("a verdict can be serialised"));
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
