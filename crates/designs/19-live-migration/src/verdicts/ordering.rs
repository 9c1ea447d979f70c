//! Searches every possible ordering of a runbook's steps, its timeouts and the writes to one row.
//!
//! A scenario has one timing, so it can pass a runbook that was only lucky. Here, a transaction or replication can take
//! any length of time.

mod progress;
mod search;
mod story;

use crate::FOLDER;
use crate::model::policy::Runbook;
use crate::verdicts::limits;
use design_kit::invariants::Violation;
use judge::report::{ObjectiveResult, Scenario};
use judge::verdict::{Kind, TestId, Verdict};
use judge::{Report, example, guard};
use search::Outcome;
use std::io::Write;
use std::panic::Location;

const SCORECARD_ROW: &str = "unsafe orderings of one row";
const SCOPE_OF_A_PASS: &str = "No possible ordering loses a write. The search covers one row, with any number of \
    writes and timeouts, and one rollback. It assumes durable databases, an ordered log, steps that finish before the \
    next begins, a block that covers every client, a copy that respects versions and deletions, and servers that \
    honour the TTL. It omits sequences, schema changes, statistics, readers and independent verification.";

/// The number of states that the search visited, if the runbook [is safe](is_safe).
pub fn states_if_safe(runbook: &Runbook) -> Option<usize> {
    match search_within_limits(runbook) {
        Ok(Outcome::Safe { states }) => Some(states),
        _ => None,
    }
}

/// Whether a runbook is within the limits on its size, and no possible ordering has a missing write.
pub fn is_safe(runbook: &Runbook) -> bool {
    states_if_safe(runbook).is_some()
}

fn search_within_limits(runbook: &Runbook) -> Result<Outcome, Violation> {
    limits::violation(runbook).map_or_else(|| Ok(search::run(runbook)), Err)
}

/// Searches the orderings of your runbook. A failure shows a shortest one that has a missing write.
#[track_caller]
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub fn check(answer: fn() -> Runbook) -> Report {
    let test = TestId::of(Location::caller());
    let failure = |Violation { observed, wanted, ask }| Verdict {
        observed,
        instead: wanted.into(),
        ask: ask.into(),
        ..Verdict::fail(FOLDER, &test, Kind::Trade)
    };
    match guard::run(move || search_within_limits(&answer())) {
        Ok(Ok(Outcome::Safe { .. })) => {
            if example::is_requested() {
                // Tools show what a pass observed. Plain `cargo test` doesn't, and would hide `eprintln!` too.
                let _ = writeln!(std::io::stderr(), "note: {SCOPE_OF_A_PASS}");
            }
            searched(Verdict { observed: SCOPE_OF_A_PASS.into(), ..Verdict::pass(FOLDER, &test) })
        }
        Ok(Ok(Outcome::Unsafe(ordering))) => {
            let mut report = searched(failure(story::diagnosis(&ordering)));
            report.example = example::is_requested().then(|| story::example(&ordering));
            report.example_pending = report.example.is_none();
            report
        }
        Ok(Err(too_large)) => with_row(failure(too_large).into(), "invalid outputs"),
        Err(fault) => {
            let report = Report::of_fault(FOLDER, &test, &fault);
            match report.kind {
                Kind::Todo => report,
                _ => with_row(report, "unfinished searches"),
            }
        }
    }
}

fn searched(verdict: Verdict) -> Report {
    let mut report = with_row(verdict.into(), SCORECARD_ROW);
    report.scenario.insert(Scenario::default()).description = Some("in a search of possible orderings".into());
    report
}

fn with_row(mut report: Report, name: &str) -> Report {
    report.objectives = vec![ObjectiveResult::rule(name, !report.passed)];
    report
}
