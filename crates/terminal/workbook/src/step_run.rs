//! Runs a step's tests in source order, so that the failure to report is known before the later tests finish.
//!
//! The harness sorts tests by name, so each gets a process of its own. One last process runs whatever those names
//! didn't select, such as a learner's tests in a nested module or from a macro.

use crate::runner::{self, Pool, Ran};
use crate::verdict::{self, Failure, Finding, Outcomes, UNKNOWN_TEST};
use anyhow::Result;
use judge::report::SKIP_DIAGNOSIS;
use judge::{Kind, Report};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The tests that decide whether a step passes.
#[derive(Clone, Debug)]
pub struct StepTests {
    /// The design's folder name, such as `04-retry-storm`.
    pub design: String,
    /// A name such as `step4_operate`.
    pub step: String,
    /// The exercise's folder, in which the tests run.
    pub folder: PathBuf,
    /// Their names in the test file, in source order.
    pub names: Vec<String>,
    /// Other tests, which must not run even if they are not ignored.
    pub skipped: Vec<String>,
}

/// A run in progress. It advances only inside its methods, and dropping it kills its tests.
pub struct StepRun {
    tests: StepTests,
    /// The names without duplicates. The pool has a process for each, and then the last one.
    distinct: Vec<String>,
    pool: Pool,
}

/// The result of all of a step's tests.
#[derive(Debug)]
pub struct Finished {
    /// The result to report.
    pub finding: Finding,
    /// The verdicts that the tests wrote, sorted by the tests' names.
    pub verdicts: Vec<Report>,
    /// The start and end of each process's output.
    pub output: String,
    /// How each process exited that did so before its tests finished.
    pub abnormal_exits: Vec<String>,
}

impl Finished {
    /// Whether every test ran and passed.
    pub fn passed(&self) -> bool {
        matches!(self.finding, Finding::Passes { .. })
    }
}

impl StepTests {
    /// Prepares a run that goes only as far as pass or fail. [`verdict::diagnose`] completes a failure.
    pub fn run(&self, program: &Path) -> StepRun {
        self.run_with(program, &[(SKIP_DIAGNOSIS, "1".into())], runner::TIMEOUT)
    }

    /// Prepares a run in which each failure searches for its cause.
    pub fn run_with_diagnosis(&self, program: &Path) -> StepRun {
        self.run_with(program, &[], runner::DIAGNOSIS_TIMEOUT)
    }

    fn run_with(&self, program: &Path, settings: &[(&str, String)], timeout: Duration) -> StepRun {
        let mut seen = BTreeSet::new();
        let distinct = Vec::from_iter(self.names.iter().filter(|name| seen.insert(*name)).cloned());
        let command = |arguments: &[&str]| runner::test_command(program, &self.folder, arguments, settings);
        // Without `--exact`, a name would also select or skip any test whose name contains it.
        let mut commands = Vec::from_iter(distinct.iter().map(|name| command(&[name, "--exact"])));
        let skips = distinct.iter().chain(&self.skipped).flat_map(|name| ["--skip", name]);
        commands.push(command(&Vec::from_iter(skips.chain(["--exact"]))));
        StepRun { tests: self.clone(), distinct, pool: Pool::new(commands, timeout) }
    }

    fn failure(&self, ran: &Ran, test: &str, passing: usize) -> Box<Failure> {
        let failure = verdict::failure_in(ran, &self.design, &self.step, test);
        Box::new(Failure { passing, tests: self.names.len(), ..failure })
    }
}

impl StepRun {
    /// Waits for the first test that doesn't pass, and returns its failure if later tests can't change that.
    ///
    /// Its `passing` counts only the tests before it. A `todo!` is left to [`StepRun::finish`], because its verdict
    /// depends on whether any test passes.
    pub fn early_failure(&mut self, stop: &dyn Fn() -> bool) -> Result<Option<Box<Failure>>> {
        for (index, test) in self.distinct.iter().enumerate() {
            let ran = self.pool.wait_for(index, stop)?;
            if ran.passed {
                continue;
            }
            if ran.stopped || is_empty(ran) || !has_failed_alone(ran, test) {
                break;
            }
            let failure = self.tests.failure(ran, test, index);
            return Ok(Some(failure).filter(|failure| failure.verdict.kind != Kind::Todo));
        }
        Ok(None)
    }

    /// Waits for every test. Returns `None` if stopped.
    pub fn finish(mut self, stop: &dyn Fn() -> bool) -> Result<Option<Finished>> {
        self.pool.wait_for_all(stop)?;
        let all = self.pool.into_results();
        if all.iter().any(|ran| ran.stopped) {
            return Ok(None);
        }
        let mut verdicts = Vec::from_iter(all.iter().flat_map(|ran| ran.verdicts.clone()));
        verdicts.sort_by(|a, b| a.test.cmp(&b.test));
        let passing = all.iter().map(|ran| verdict::count_passes(ran, &self.distinct)).sum();
        let has_passed = all.iter().any(|ran| ran.passed) && all.iter().all(|ran| ran.passed || is_empty(ran));
        let finding = if has_passed {
            Finding::Passes { tests: passing, observed: verdict::observations(&verdicts) }
        } else {
            let (test, ran) = test_to_report(&self.distinct, &all);
            Finding::Fails(self.tests.failure(ran, test, passing))
        };
        let output = Vec::from_iter(all.iter().map(|ran| ran.output.as_str())).join("\n");
        let abnormal_exits = all.into_iter().filter_map(|ran| ran.abnormal).collect();
        Ok(Some(Finished { finding, verdicts, output, abnormal_exits }))
    }
}

/// The first test that failed, or else the first that didn't finish, and the process that ran it.
fn test_to_report<'a>(tests: &'a [String], all: &'a [Ran]) -> (&'a str, &'a Ran) {
    let (last, alone) = all.split_last().expect("there is always a last process");
    let in_last = Outcomes::of(last);
    let mut unfinished = None;
    for (test, own) in tests.iter().zip(alone).filter(|(_, own)| !own.passed) {
        let (ran, has_failed, has_passed) = if is_empty(own) {
            (last, in_last.has_failed(test), in_last.has_passed(test))
        } else {
            (own, has_failed_alone(own, test), Outcomes::of(own).has_passed(test))
        };
        if has_failed {
            return (test, ran);
        }
        if !has_passed {
            unfinished.get_or_insert((test.as_str(), ran));
        }
    }
    unfinished.unwrap_or((UNKNOWN_TEST, all.iter().find(|ran| ran.timed_out).unwrap_or(last)))
}

/// Whether a process that didn't pass shows that its one test failed. If it was killed, the test may only be slow.
fn has_failed_alone(ran: &Ran, test: &str) -> bool {
    !ran.timed_out || Outcomes::of(ran).has_failed(test)
}

/// Whether the harness found no test to run. The summary alone can't show that, because an answer can print one.
fn is_empty(ran: &Ran) -> bool {
    ran.exited_successfully
        && ran.verdicts.is_empty()
        && verdict::passed_count(&ran.output) == Some(0)
        && !has_started_a_test(&ran.output)
}

/// Whether the harness announced more tests than it ignored. It announces them before any can print or exit.
fn has_started_a_test(output: &str) -> bool {
    let announced = output.lines().find_map(|line| line.strip_prefix("running "));
    let selected = announced.and_then(|rest| rest.split(' ').next()?.parse().ok());
    selected.unwrap_or(0) > verdict::summary_count(output, "ignored").unwrap_or(0)
}

#[cfg(test)]
mod tests;
