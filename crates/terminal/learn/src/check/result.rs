//! The result of checking one step.

use super::{Program, Suite};
use cli_support::term::{Term, Tone};
use judge::Report;
use judge::verdict::Kind;
use std::time::Duration;
use workbook::step_run::Finished;
use workbook::steps::StepId;
use workbook::verdict::{Failure, Finding};

/// The state of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// Every test passes.
    Passes,
    /// At least one test fails.
    Fails,
    /// The answer is the untouched starter, or still contains a `todo!`.
    NotWritten,
    /// The worksheet has no complete first commit.
    NotCommitted,
    /// This step, or another in the same crate, has a compile error.
    DoesNotCompile,
    /// A file that it needs is missing or cannot be read.
    Unreadable,
}

impl State {
    /// The name used in JSON and JUnit output.
    pub(crate) fn word(self) -> &'static str {
        match self {
            State::Passes => "holds",
            State::Fails => "fails",
            State::NotWritten => "not-written",
            State::NotCommitted => "not-committed",
            State::DoesNotCompile => "does-not-compile",
            State::Unreadable => "unreadable",
        }
    }

    /// ✓ for a pass, ✗ for a failure, ○ if there is no verdict yet.
    pub(crate) fn mark(self, term: &Term) -> String {
        match self {
            State::Passes => term.tone(Tone::Good, "✓"),
            State::Fails => term.tone(Tone::Bad, "✗"),
            State::NotWritten | State::NotCommitted | State::DoesNotCompile | State::Unreadable => "○".to_owned(),
        }
    }

    /// Whether the step has not been attempted.
    pub(crate) fn is_open(self) -> bool {
        matches!(self, State::NotWritten | State::NotCommitted)
    }
}

/// A step's state and the details needed to report it.
#[derive(Debug)]
pub(crate) struct StepResult {
    pub(crate) at: StepId,
    pub(crate) state: State,
    /// Number of tests, or 0 if none ran.
    pub(crate) tests: usize,
    /// Number of passing tests.
    pub(crate) passing: usize,
    /// Recorded attempts, including this one.
    pub(crate) attempts: u32,
    /// Whether this run counted as an attempt.
    pub(crate) counted: bool,
    /// Whether this run changed the step to solved.
    pub(crate) just_solved: bool,
    /// Observations to show with a pass.
    pub(crate) observed: Vec<String>,
    /// The first failing test.
    pub(crate) failure: Option<Box<Failure>>,
    /// Every test's report, in source order.
    pub(crate) reports: Vec<Report>,
    /// The Rust answer that was judged, if that is known.
    pub(super) answer: Option<String>,
    /// The scorecard as text, once a single step has been checked and shown.
    pub(crate) scorecard: String,
    /// Why the tests did not run.
    pub(crate) note: String,
    /// How long its tests ran.
    pub(crate) duration: Duration,
}

impl StepResult {
    /// The result for a step whose tests ran, with every test's report.
    pub(super) fn of_run(
        at: StepId,
        suite: &Suite,
        program: &Program,
        finished: Finished,
        duration: Duration,
    ) -> StepResult {
        let (reports, answer) = (suite.reports(&finished.verdicts), program.answer.clone());
        StepResult { reports, answer, ..StepResult::of(at, finished.finding, duration) }
    }

    /// The result that a finding describes.
    pub(crate) fn of(at: StepId, finding: Finding, duration: Duration) -> StepResult {
        let judged = StepResult { duration, ..StepResult::not_run(at, State::Passes, String::new()) };
        match finding {
            Finding::Passes { tests, observed } => StepResult { tests, passing: tests, observed, ..judged },
            Finding::Fails(failure) => StepResult {
                state: match failure.verdict.kind {
                    _ if failure.verdict.is_starter => State::NotWritten,
                    Kind::Todo => State::NotWritten,
                    Kind::Uncommitted => State::NotCommitted,
                    _ => State::Fails,
                },
                tests: failure.tests,
                passing: failure.passing,
                failure: Some(failure),
                ..judged
            },
        }
    }

    /// The result for a step whose tests did not run.
    pub(crate) fn not_run(at: StepId, state: State, note: String) -> StepResult {
        StepResult {
            at,
            state,
            tests: 0,
            passing: 0,
            attempts: 0,
            counted: false,
            just_solved: false,
            observed: Vec::new(),
            failure: None,
            reports: Vec::new(),
            answer: None,
            scorecard: String::new(),
            note,
            duration: Duration::ZERO,
        }
    }
}
