//! Prints each diagnosis once when an exercise's plain `cargo test` explains each test that fails.
//!
//! One mistake often fails every scenario of a step, and the same story nine times would bury it.

use super::Report;
use crate::verdict::{TestId, Verdict};
use std::sync::{Mutex, PoisonError};

/// If an earlier failure had the same diagnosis, returns a pointer to it. Otherwise remembers this one.
pub(super) fn shortened(report: &Report, package: &str) -> Option<String> {
    // Each step's tests are one process.
    static PRINTED: Mutex<Vec<Report>> = Mutex::new(Vec::new());
    // Only a trial's verdict is long.
    report.unmet().filter(|unmet| !unmet.is_rule())?;
    let mut printed = PRINTED.lock().unwrap_or_else(PoisonError::into_inner);
    let Some(earlier) = printed.iter().find(|earlier| has_same_diagnosis(earlier, report)) else {
        printed.push(report.clone());
        return None;
    };
    let Verdict { design, step, test, .. } = &earlier.verdict;
    let short = TestId { step: step.clone(), test: test.clone() }.short(design);
    let likeness = if report.misconception.is_some() {
        "has the same diagnosis"
    } else {
        "fails on the same objective"
    };
    Some(format!(
        "✗ {short}  {}\nIt {likeness} as `{test}`, so start with that test:\n\
         cargo test -p {package} --test {step} {test} -- --exact",
        report.title()
    ))
}

/// Without a misconception, the diagnosis is the missed objective, its question and any settings that would fix it.
fn has_same_diagnosis(a: &Report, b: &Report) -> bool {
    if a.misconception.is_some() || b.misconception.is_some() {
        return a.misconception == b.misconception;
    }
    let [first, second] = [a, b].map(|report| {
        (
            report.unmet().map(|unmet| &unmet.key),
            &report.ask,
            &report.evidence.settings,
        )
    });
    first == second
}
