//! Picks the test failure to report from a step's run, and renders its verdict.

use crate::runner::{self, Ran};
use anyhow::Result;
use cli_support::term::{Term, Tone, display_width};
use cli_support::text::visible;
use judge::example::{Example, Line, RECORD_EXAMPLE};
use judge::{Kind, Report, Verdict};
use std::collections::BTreeSet;
use std::path::Path;

/// Width of the label column, including padding.
const INDENT: usize = 26;
/// Minimum width for text beside its label. With less, the text goes below.
const MIN_TEXT_WIDTH: usize = 40;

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
        let observed = ran
            .verdicts
            .iter()
            .map(|v| v.observed.clone())
            .filter(|o| !o.is_empty());
        let observed = observed.chain(warnings(&ran.verdicts));
        let tests = passed_count(&ran.output).unwrap_or_else(|| results(&ran.output).len());
        return Finding::Passes { tests, observed: observed.collect() };
    }
    let results = results(&ran.output);
    let ended_well = |t: &String| {
        results.iter().any(|(name, ok)| name == t && *ok) || ran.verdicts.iter().any(|v| v.test == *t && v.passed)
    };
    let passing = passed_count(&ran.output).unwrap_or_else(|| tests.iter().filter(|t| ended_well(t)).count());
    // Prefer a test that failed to one that did not finish.
    let failed = |t: &&String| {
        results.iter().any(|(name, ok)| name == *t && !ok) || ran.verdicts.iter().any(|v| v.test == **t && !v.passed)
    };
    let first = tests
        .iter()
        .find(failed)
        .or_else(|| tests.iter().find(|t| !ended_well(t)));
    let test = first.cloned().unwrap_or_else(|| "the tests".into());
    let block = block_of(&ran.output, &test);
    let mut report = match ran.verdicts.iter().find(|v| v.test == test && !v.passed) {
        Some(v) => v.clone(),
        None => fallback_verdict(ran, design, step, &test, block).into(),
    };
    if report.kind == Kind::Timeout && ran.printed > runner::RETAINED_BYTES {
        report.verdict.ask =
            "is there a `println!` or `dbg!` in a loop, or in a function that is called for every request?".into();
    }
    Finding::Fails(Box::new(Failure {
        place: panic_with_message(&ran.output, &report, step).or_else(|| panic_location(block, step)),
        verdict: report,
        passing,
        tests: tests.len(),
    }))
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

/// The reports of the tests in `source`, in its order.
pub fn reports_in_order(ran: &Ran, source: &str) -> Vec<Report> {
    let report = |test: &String| ran.verdicts.iter().find(|v| v.test == *test).cloned();
    tests_in_order(source).iter().filter_map(report).collect()
}

/// The number of passing tests according to the summary.
fn passed_count(output: &str) -> Option<usize> {
    let (before, _) = runner::summary(output)?.split_once(" passed")?;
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

/// Renders a failure with the step's name and what to do next.
pub fn render(term: &Term, short: &str, failure: &Failure) -> String {
    headline(term, short, failure) + &explanation(term, failure)
}

/// The line that names the failed test, followed by a blank line.
pub fn headline(term: &Term, short: &str, failure: &Failure) -> String {
    let v = &failure.verdict;
    let mut out = String::new();
    let mark = if v.kind == Kind::Uncommitted {
        "○".to_owned()
    } else {
        term.tone(Tone::Bad, "✗")
    };
    let head = format!("{mark} {}  ", term.tone(Tone::Strong, short));
    out += term.hang(&head, 4, &v.title()).trim_end();
    if failure.tests > 1 {
        let count = format!("({} of {} tests pass)", failure.passing, failure.tests);
        let gap = if term.fits(display_width(&out) + 3 + count.len()) {
            "   "
        } else {
            "\n    "
        };
        out += gap;
        out += &term.tone(Tone::Faint, &count);
    }
    out + "\n\n"
}

/// The [`diagnosis`] and the [`replay`] command, followed by the failing test's [`objectives`].
pub fn explanation(term: &Term, failure: &Failure) -> String {
    diagnosis(term, failure) + &replay(term, failure) + &objectives(term, failure)
}

/// What was observed, its likely cause and what to do next.
pub fn diagnosis(term: &Term, failure: &Failure) -> String {
    let v = &failure.verdict;
    let mut out = String::new();
    let [lines @ .., _replay] = v.lines();
    for (head, text) in lines {
        out += &line_of(term, head, text);
    }
    if let (Kind::Crash | Kind::Timeout, Some(place)) = (v.kind, &failure.place) {
        out += &line_of(term, "where", place);
    }
    out
}

/// The [`diagnosis`] of a worksheet's unexplained miss, without the column of labels, so that it fits a small window.
pub fn miss(term: &Term, failure: &Failure) -> String {
    let v = &failure.verdict;
    // Each option is a key, with its text indented on the next line.
    let options = v.instead.replace("\n    ", ": ");
    let line = |line: &str| {
        let line = visible(line, line.len());
        match line.strip_prefix("  ").and_then(|option| option.split_once(": ")) {
            Some((key, text)) => term.hang(&format!("  {}: ", term.tone(Tone::Strong, key)), 4, text),
            None => term.hang("", 2, &line),
        }
    };
    let [observed, options] = [&v.observed, &options].map(|text| text.lines().map(line).collect::<String>());
    let [_, explained, _, ask, _] = v.lines().map(|(head, text)| line_of(term, head, text));
    format!("{observed}\n{options}\n{explained}{ask}")
}

/// The command that replays the failure, if there is one.
pub fn replay(term: &Term, failure: &Failure) -> String {
    let [.., (head, command)] = failure.verdict.lines();
    line_of(term, head, command)
}

/// Each objective of the failing test with its uncertainty, after a blank line. Empty if none was measured.
pub fn objectives(term: &Term, failure: &Failure) -> String {
    match failure.verdict.objective_list().as_str() {
        "" => String::new(),
        list => format!("\n{}", line_of(term, "objectives", list)),
    }
}

/// One real case of the failure, after a blank line.
pub fn example(term: &Term, example: &Example) -> String {
    let mut out = format!("\n{}\n", line_of(term, "example", &example.heading()));
    for (margin, line) in example.lines_with_tables() {
        let head = format!("    {margin}");
        out += &match line {
            Line::Text(text) => term.hang(&head, display_width(&head), text),
            Line::TableRow(row) if term.fits(display_width(&head) + display_width(&row)) => format!("{head}{row}\n"),
            // Wrapping would mix up the columns, so a narrow terminal loses the margin instead.
            Line::TableRow(row) => format!("{row}\n"),
        };
    }
    out
}

/// Formats a label and its text side by side, or stacked on a narrow terminal.
fn line_of(term: &Term, head: &str, text: &str) -> String {
    let faint = term.tone(Tone::Faint, head);
    let below = !term.fits(INDENT + MIN_TEXT_WIDTH);
    let mut out = String::new();
    for (i, part) in text.lines().enumerate() {
        // A verdict can quote the answer's panic message.
        let part = &visible(part, part.len());
        let mut head = if i == 0 { format!("  {faint}") } else { String::new() };
        // List items keep their indentation when wrapped.
        let own = part.len() - part.trim_start_matches(' ').len();
        let mut indent = INDENT + own;
        if below {
            if i == 0 {
                out += &format!("{head}\n");
            }
            (head, indent) = (String::new(), 4 + own);
        }
        out += &if part.starts_with("cargo ") {
            term.command(&head, indent, part)
        } else {
            term.hang(&head, indent, part)
        };
    }
    out
}

#[cfg(test)]
mod tests;
