//! The first lines that an answer printed, and the command that shows the rest.

use super::{Session, StepResult, Suite};
use anyhow::Result;
use cli_support::term::{Term, Tone};
use cli_support::text::visible;
use design_schema::manifest::StepKind;
use judge::{Kind, Report};
use std::path::{Path, PathBuf};
use std::time::Duration;
use workbook::build::sources;
use workbook::runner::{self, Printed};
use workbook::steps::StepId;

const MAX_LINES: usize = 8;
/// In characters.
const MAX_LINE_LENGTH: usize = 200;
/// How long to rerun a test for. An endless loop must not make the learner wait for a second full timeout.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Code that contains none of these is not rerun.
const WAYS_TO_PRINT: [&str; 5] = ["print!", "println!", "dbg!", "stdout(", "stderr("];

/// The tests to rerun to see what an answer prints. That can take seconds, so show the verdict first.
pub(crate) struct OutputSearch {
    at: StepId,
    /// Each test and, for a formula, its first wrong case. The first to print anything is shown.
    tests: Vec<(String, Option<String>)>,
}

impl OutputSearch {
    /// Returns `None` if the answer cannot print. After a failure, output from a test that passes would mislead.
    pub(crate) fn plan(session: &Session, result: &StepResult) -> Option<OutputSearch> {
        let (at, entry) = (result.at, session.catalogue.entry(result.at));
        let folder = session.workspace.exercise(&entry.folder);
        if !may_print(session, at, &folder) {
            return None;
        }
        let Some(failure) = &result.failure else {
            // The check has only just read this file.
            let tests = Suite::read(session, at)
                .ok()?
                .tests
                .names
                .into_iter()
                .map(|test| (test, None));
            return Some(OutputSearch { at, tests: tests.collect() });
        };
        let shown = &failure.verdict;
        let others = result.reports.iter().filter(|report| {
            !report.passed && report.test != shown.test && ![shown.kind, report.kind].contains(&Kind::Timeout)
        });
        let has_cases = session.catalogue.kind(at) == StepKind::Calculate;
        let rerun = |report: &Report| (report.test.clone(), report.failed_part.clone().filter(|_| has_cases));
        Some(OutputSearch { at, tests: std::iter::once(shown).chain(others).map(rerun).collect() })
    }

    pub(crate) fn run(self, session: &Session, program: &Path, stop: &dyn Fn() -> bool) -> Result<Option<Excerpt>> {
        let (at, entry) = (self.at, session.catalogue.entry(self.at));
        let folder = session.workspace.exercise(&entry.folder);
        for (test, failing_case) in &self.tests {
            let only_the_case = failing_case.as_deref().map(Some);
            for case in only_the_case.into_iter().chain([None]).take_while(|_| !stop()) {
                let printed = runner::printed_by(test, case, program, &folder, TIMEOUT, stop)?;
                if printed.text.trim().is_empty() {
                    continue;
                }
                let heading = match (case, failing_case) {
                    (Some(case), _) => format!("In the failing case ({case}), your code printed:"),
                    (None, Some(_)) => format!("In other cases of {test}, your code printed:"),
                    (None, None) => format!("In {test}, your code printed:"),
                };
                let (package, step) = (&entry.manifest.slug, entry.test(at.step));
                let command = format!("cargo test -p {package} --test {step} {test} -- --exact --nocapture");
                let is_policy = session.catalogue.kind(at) == StepKind::Operate;
                return Ok(Some(Excerpt { heading, printed, command, is_policy }));
            }
        }
        Ok(None)
    }
}

/// What an answer printed in one test, or in one of its cases.
pub(crate) struct Excerpt {
    heading: String,
    printed: Printed,
    command: String,
    /// A policy is probed before it is simulated.
    is_policy: bool,
}

impl Excerpt {
    pub(crate) fn text(&self, term: &Term) -> String {
        let mut out = term.hang("", 2, &self.heading);
        let mut lines = self.printed.text.lines();
        let mut has_more = !self.printed.is_complete;
        for line in lines.by_ref().take(MAX_LINES) {
            let start: String = line.chars().take(MAX_LINE_LENGTH).collect();
            let is_cut = start.len() < line.len();
            has_more |= is_cut;
            let (margin, ellipsis) = (term.tone(Tone::Faint, "│"), if is_cut { "…" } else { "" });
            out += &format!("  {margin} {}{ellipsis}\n", visible(&start, MAX_LINE_LENGTH));
        }
        if self.is_policy {
            out += &term.hang(
                "",
                2,
                "The first calls may use made-up inputs, before the simulation starts.",
            );
        }
        if has_more || lines.next().is_some() {
            out += &term.labelled_command("  To see all of it, run: ", &self.command);
        }
        out
    }
}

/// Whether the step's file, or a module that the learner has added, mentions printing outside a comment line.
fn may_print(session: &Session, at: StepId, folder: &Path) -> bool {
    let other_steps = session.catalogue.of_design(at.design).filter(|step| *step != at);
    let other_answers: Vec<PathBuf> = other_steps.map(|step| session.answer_path(step)).collect();
    let prints =
        |line: &str| !line.trim_start().starts_with("//") && WAYS_TO_PRINT.iter().any(|way| line.contains(way));
    session.catalogue.kind(at) != StepKind::Predict
        && sources::files(folder)
            .filter(|file| !other_answers.contains(file) && !file.starts_with(folder.join("tests")))
            .any(|file| workbook::read_text(&file).is_ok_and(|text| text.lines().any(prints)))
}
