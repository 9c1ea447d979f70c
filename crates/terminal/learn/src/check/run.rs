//! Runs a compiled step's tests, without printing their verdict.

use super::{Compiled, Session, State, StepResult, compile, note, record};
use crate::scorecard;
use anyhow::Result;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workbook::build::Executable;
use workbook::progress::Best;
use workbook::runner;
use workbook::steps::StepId;

/// One run of a step's tests. A failure may still need its diagnosis and example.
pub(crate) struct Run {
    pub(crate) result: StepResult,
    /// Whether the result was saved. It is valid either way.
    pub(crate) recorded: Result<()>,
    /// The learner's best results before this run.
    earlier_best: BTreeMap<String, Best>,
}

impl Run {
    /// Returns `None` if stopped.
    pub(crate) fn of(
        session: &Session,
        at: StepId,
        program: &Executable,
        stop: &dyn Fn() -> bool,
    ) -> Result<Option<Run>> {
        let folder = session.workspace.exercise(&session.catalogue.entry(at).folder);
        let started = Instant::now();
        let ran = runner::run_without_diagnosis(program.path(), &folder, stop)?;
        if ran.stopped {
            return Ok(None);
        }
        let mut result = StepResult::of_run(session, at, &ran, started.elapsed())?;
        // If the progress cannot be read, `record` reports that.
        let progress = session.store.read().unwrap_or_default();
        let earlier_best = progress.step(&session.catalogue.key(at)).best;
        let recorded = record(session, std::slice::from_mut(&mut result), &BTreeMap::new());
        Ok(Some(Run { result, recorded, earlier_best }))
    }

    /// What a pass shows of the step's scorecard, if it has one.
    pub(crate) fn trade_off(&self, session: &Session) -> String {
        match scorecard::price(session, self.result.at, &self.result.reports) {
            Ok(Some(price)) => scorecard::summary(&session.term, &price, &self.result.reports),
            Ok(None) => String::new(),
            Err(error) => note(session, &error),
        }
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
    let folder = session.workspace.exercise(&session.catalogue.entry(at).folder);
    let ran = runner::run_without_diagnosis(program.path(), &folder, &never)?;
    Ok(StepResult::of_run(session, at, &ran, Duration::ZERO)?.state == State::Passes)
}
