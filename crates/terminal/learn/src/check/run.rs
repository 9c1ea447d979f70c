//! Runs a compiled step's tests, without printing their verdict.

use super::{Compiled, Program, Session, State, StepResult, Suite, compile, note, record};
use crate::scorecard;
use anyhow::Result;
use std::collections::BTreeMap;
use std::time::Instant;
use workbook::progress::Best;
use workbook::step_run::StepRun;
use workbook::steps::StepId;
use workbook::verdict::Finding;

/// One run of a step's tests. A failure may still need its diagnosis and example.
pub(crate) struct Run {
    pub(crate) result: StepResult,
    /// False while later tests are [`Remaining`]. The result then lacks the reports and the number of passing tests.
    pub(crate) is_complete: bool,
    /// Whether the result was saved. It is valid either way.
    pub(crate) recorded: Result<()>,
    /// The learner's best results before this run.
    earlier_best: BTreeMap<String, Best>,
}

/// The tests that were unfinished when a failure became known. Dropping this cancels them.
pub(crate) struct Remaining {
    running: StepRun,
    suite: Suite,
    started: Instant,
}

impl Remaining {
    /// The result to [`Run::complete`] the run with, or `None` if stopped.
    pub(crate) fn wait(self, at: StepId, program: &Program, stop: &dyn Fn() -> bool) -> Result<Option<StepResult>> {
        let finished = self.running.finish(stop)?;
        Ok(finished.map(|finished| StepResult::of_run(at, &self.suite, program, finished, self.started.elapsed())))
    }
}

impl Run {
    /// Runs the tests until the verdict is known, and records it. Returns `None` if stopped before that.
    pub(crate) fn until_verdict(
        session: &Session,
        at: StepId,
        program: &Program,
        stop: &dyn Fn() -> bool,
    ) -> Result<Option<(Run, Option<Remaining>)>> {
        let suite = Suite::read(session, at)?;
        let mut tests = Remaining { running: suite.tests.run(program.path()), suite, started: Instant::now() };
        let (mut result, remaining) = match tests.running.early_failure(stop)? {
            Some(failure) => (
                StepResult::of(at, Finding::Fails(failure), tests.started.elapsed()),
                Some(tests),
            ),
            None => match tests.wait(at, program, stop)? {
                Some(result) => (result, None),
                None => return Ok(None),
            },
        };
        // If the progress cannot be read, `record` reports that.
        let progress = session.store.read().unwrap_or_default();
        let earlier_best = progress.step(&session.catalogue.key(at)).best;
        let recorded = record(session, std::slice::from_mut(&mut result), &BTreeMap::new());
        Ok(Some((
            Run { result, is_complete: remaining.is_none(), recorded, earlier_best },
            remaining,
        )))
    }

    /// Adds what the [`Remaining`] tests found. The verdict stands, and is not recorded again.
    pub(crate) fn complete(&mut self, all: StepResult) {
        let result = &mut self.result;
        (result.passing, result.reports, result.duration) = (all.passing, all.reports, all.duration);
        if let Some(failure) = &mut result.failure {
            failure.passing = all.passing;
        }
        self.is_complete = true;
    }

    /// The step's scorecard, if it has one. Other answers appear only after a pass, since they hint at the solution.
    pub(crate) fn scorecard(&self, session: &Session) -> String {
        let Some(declared) = &session.catalogue.step(self.result.at).scorecard else {
            return String::new();
        };
        let render = |rivals: &[_], best: &BTreeMap<String, Best>| {
            scorecard::render(&session.term, declared, &self.result.reports, rivals, best)
        };
        if self.result.state != State::Passes {
            return render(&[], &BTreeMap::new());
        }
        match scorecard::rivals(session, self.result.at) {
            Ok(rivals) => render(&rivals, &self.earlier_best),
            Err(error) => render(&[], &self.earlier_best) + &note(session, &error),
        }
    }
}

/// Whether a step passes, without recording it or showing its verdict.
pub(crate) fn passes(session: &Session, at: StepId) -> Result<bool> {
    let never = || false;
    let Compiled::Built(program) = compile(session, at, &never)? else {
        return Ok(false);
    };
    Suite::read(session, at)?.passes(program.path(), &never)
}
