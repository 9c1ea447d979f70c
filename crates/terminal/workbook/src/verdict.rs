//! Picks the test failure to report from a run, and completes its verdict.

mod text;

pub use text::{PassCount, diagnosis, example, explanation, headline, miss, objectives, render, replay};

use crate::runner::{self, Ran};
use anyhow::Result;
use judge::example::RECORD_EXAMPLE;
use judge::{Kind, Report, Verdict};
use std::collections::BTreeSet;
use std::path::Path;

/// Stands for a failing test that the test file doesn't name, such as one from a macro.
pub(crate) const UNKNOWN_TEST: &str = "the tests";

/// The result of running a step's tests.
#[derive(Debug, PartialEq)]
pub enum Finding {
    /// Every test passes.
    Passes {
        /// Number of tests.
        tests: usize,
        /// Observations to show with the pass, such as how many intervals contained the result.
        observed: Vec<String>,
    },
    /// The first failing test, in source order.
    Fails(Box<Failure>),
}

/// The failing test to report.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// The judge's verdict, with its data.
    pub verdict: Report,
    /// Where the learner's code panicked, as `path:line`.
    pub place: Option<String>,
    /// Number of passing tests.
    pub passing: usize,
    /// Total number of tests.
    pub tests: usize,
}

/// The names of the tests in a source file that run by default, in order.
pub fn tests_in_order(source: &str) -> Vec<String> {
    let tests = judge::test_file::tests(source).into_iter();
    tests
        .filter(|test| !test.is_ignored)
        .map(|test| test.name.into())
        .collect()
}

/// Picks the result to report. `step` is a name such as `step4_operate`, and `source` is its test file.
pub fn find(ran: &Ran, design: &str, step: &str, source: &str) -> Finding {
    find_among(ran, design, step, &tests_in_order(source))
}

/// The lines to show with a pass, one for each distinct warning of its tests.
pub fn warnings(reports: &[Report]) -> Vec<String> {
    let warnings: BTreeSet<&String> = reports.iter().flat_map(|report| &report.warnings).collect();
    warnings.iter().map(|warning| format!("warning: {warning}")).collect()
}

/// Like [`find`], for a run of the named tests.
pub fn find_among(ran: &Ran, design: &str, step: &str, tests: &[String]) -> Finding {
    if ran.passed {
        return Finding::Passes { tests: count_passes(ran, tests), observed: observations(&ran.verdicts) };
    }
    let outcomes = Outcomes::of(ran);
    // Prefer a test that failed to one that did not finish.
    let failed = tests.iter().find(|test| outcomes.has_failed(test));
    let test = failed.or_else(|| tests.iter().find(|test| !outcomes.has_passed(test)));
    let failure = failure_in(ran, design, step, test.map_or(UNKNOWN_TEST, String::as_str));
    Finding::Fails(Box::new(Failure {
        passing: count_passes(ran, tests),
        tests: tests.len(),
        ..failure
    }))
}

/// The lines to show with a pass.
pub(crate) fn observations(reports: &[Report]) -> Vec<String> {
    let observed = reports.iter().map(|report| report.observed.clone());
    observed
        .filter(|line| !line.is_empty())
        .chain(warnings(reports))
        .collect()
}

/// What a run says about each test, in the harness's lines or in its verdicts.
pub(crate) struct Outcomes(Vec<(String, bool)>);

impl Outcomes {
    pub(crate) fn of(ran: &Ran) -> Outcomes {
        let judged = ran.verdicts.iter().map(|report| (report.test.clone(), report.passed));
        Outcomes(results(&ran.output).into_iter().chain(judged).collect())
    }

    pub(crate) fn has_passed(&self, test: &str) -> bool {
        self.0.iter().any(|(name, passed)| name == test && *passed)
    }

    pub(crate) fn has_failed(&self, test: &str) -> bool {
        self.0.iter().any(|(name, passed)| name == test && !passed)
    }
}

/// How many tests passed. If the run was cut short, only those among `tests` count.
pub(crate) fn count_passes(ran: &Ran, tests: &[String]) -> usize {
    passed_count(&ran.output).unwrap_or_else(|| {
        if ran.passed {
            return results(&ran.output).len();
        }
        let outcomes = Outcomes::of(ran);
        tests.iter().filter(|test| outcomes.has_passed(test)).count()
    })
}

/// Why `test` did not pass in this run, as if it were the step's only test.
pub(crate) fn failure_in(ran: &Ran, design: &str, step: &str, test: &str) -> Failure {
    let block = block_of(&ran.output, test);
    let mut report = match ran.verdicts.iter().find(|v| v.test == test && !v.passed) {
        Some(v) => v.clone(),
        None => fallback_verdict(ran, design, step, test, block).into(),
    };
    if report.kind == Kind::Timeout && ran.printed > runner::RETAINED_BYTES {
        report.verdict.ask =
            "is there a `println!` or `dbg!` in a loop, or in a function that is called for every request?".into();
    }
    Failure {
        place: panic_with_message(&ran.output, &report, step).or_else(|| panic_location(block, step)),
        verdict: report,
        passing: 0,
        tests: 1,
    }
}

/// Reruns the failed test to find the cause, if that was skipped. The verdict is kept if the search does not finish.
pub fn diagnose(failure: &mut Failure, program: &Path, folder: &Path, stop: &dyn Fn() -> bool) -> Result<()> {
    if !failure.verdict.diagnosis_pending {
        return Ok(());
    }
    if let Some(report) = rerun(&failure.verdict.test, program, folder, &[], stop)? {
        failure.verdict = report;
    }
    Ok(())
}

/// Reruns the failed test to record an example, if it may have one, and points the replay command at the example's run.
/// The rest of the verdict stands whatever becomes of the rerun.
pub fn add_example(failure: &mut Failure, program: &Path, folder: &Path, stop: &dyn Fn() -> bool) {
    let report = &mut failure.verdict;
    let settings = [(RECORD_EXAMPLE, "1".into())];
    if report.example_pending
        && let Ok(Some(rerun)) = rerun(&report.test, program, folder, &settings, stop)
        && rerun.example.is_some()
    {
        report.example = rerun.example;
        report.verdict.replay = rerun.verdict.replay;
    }
}

/// Runs one test, and returns its report if it fails in time.
fn rerun(
    test: &str,
    program: &Path,
    folder: &Path,
    settings: &[(&str, String)],
    stop: &dyn Fn() -> bool,
) -> Result<Option<Report>> {
    let ran = runner::run(
        program,
        folder,
        &[test, "--exact"],
        settings,
        runner::DIAGNOSIS_TIMEOUT,
        stop,
    )?;
    Ok(ran.verdicts.into_iter().find(|v| v.test == test && !v.passed))
}

/// The number of passing tests according to the summary.
pub(crate) fn passed_count(output: &str) -> Option<usize> {
    summary_count(output, "passed")
}

/// The number that the summary gives for an `outcome` such as `ignored`.
pub(crate) fn summary_count(output: &str, outcome: &str) -> Option<usize> {
    let (before, _) = runner::summary(output)?.split_once(&format!(" {outcome}"))?;
    before.rsplit(' ').next()?.parse().ok()
}

/// Parses `test name ... ok` lines. An answer's own output can garble them, so the final list of failures is read too.
fn results(output: &str) -> Vec<(String, bool)> {
    let name = |l: &str| {
        l.rsplit("::")
            .next()
            .unwrap_or(l)
            .trim_end_matches(" - should panic")
            .to_owned()
    };
    let failures = output.rsplit_once("\nfailures:\n").map_or("", |(_, list)| list);
    output
        .lines()
        .filter_map(|l| l.strip_prefix("test ")?.split_once(" ... "))
        .filter_map(|(t, how)| match how {
            "ok" => Some((name(t), true)),
            _ if how.starts_with("FAILED") => Some((name(t), false)),
            _ => None,
        })
        .chain(
            failures
                .lines()
                .map_while(|l| Some((name(l.strip_prefix("    ")?), false))),
        )
        .collect()
}

/// One test's captured output. Without capture, the output from its panic onwards, or else all of it.
fn block_of<'a>(output: &'a str, test: &str) -> &'a str {
    let head = format!("---- {test} stdout ----");
    let Some(from) = output.find(&head) else {
        return &output[output.find(&format!("thread '{test}'")).unwrap_or(0)..];
    };
    let rest = &output[from + head.len()..];
    rest.find("\n---- ").map_or(rest, |end| &rest[..end])
}

/// The location of the panic that a verdict quotes. Tests run in parallel, so it need not be the first one printed.
fn panic_with_message(output: &str, report: &Report, step: &str) -> Option<String> {
    let message = report.panic_message.as_ref()?.lines().next()?;
    let pairs = output.lines().zip(output.lines().skip(1));
    pairs
        // `todo!` puts a prefix before its message.
        .filter(|(_, line)| line.strip_prefix("not yet implemented: ").unwrap_or(line) == message)
        .find_map(|(header, _)| panic_location(header, step))
}

/// The first `panicked at path:line:column` in the step's answer file.
fn panic_location(block: &str, step: &str) -> Option<String> {
    let file = format!("{step}.rs");
    block
        .lines()
        .filter_map(|l| l.split_once(" panicked at "))
        .find_map(|(_, at)| {
            let at = at.trim_end_matches(':');
            let mut parts = at.rsplitn(3, ':');
            let (_column, line, path) = (parts.next()?, parts.next()?, parts.next()?);
            let path = path.replace('\\', "/");
            (path.ends_with(&format!("/src/{file}")) && line.parse::<usize>().is_ok()).then(|| format!("{path}:{line}"))
        })
}

/// Builds a verdict for a test that ended without writing one.
fn fallback_verdict(ran: &Ran, design: &str, step: &str, test: &str, block: &str) -> Verdict {
    let id = judge::verdict::TestId { step: step.into(), test: test.into() };
    let fail = |kind| Verdict::fail(design, &id, kind);
    if ran.timed_out {
        let mut v = fail(Kind::Timeout);
        v.observed = if ran.printed > runner::MAX_OUTPUT_BYTES {
            format!(
                "your code printed more than {} MB and was stopped",
                runner::MAX_OUTPUT_BYTES / 1_000_000
            )
        } else {
            format!("timed out after {} s", runner::TIMEOUT.as_secs())
        };
        v.ask = "is there a loop that never ends, or a list that grows without bound?".into();
        return v;
    }
    let message = block
        .lines()
        .skip_while(|l| !l.contains(" panicked at "))
        .nth(1)
        .map(str::trim)
        .filter(|l| !l.is_empty())
        .map(str::to_owned);
    if let Some(rest) = message.as_deref().and_then(|m| m.strip_prefix("not yet implemented")) {
        let mut v = fail(Kind::Todo);
        v.observed = rest.trim_start_matches(": ").to_owned();
        return v;
    }
    let mut v = fail(Kind::Crash);
    v.observed = match (&ran.abnormal, message) {
        (_, Some(message)) => format!("your code panicked: {message}"),
        (Some(how), None) => format!("the test process {how}"),
        (None, None) => "the test failed without an error message".into(),
    };
    v.ask = "which input makes your code crash here?".into();
    v
}

#[cfg(test)]
mod tests;
