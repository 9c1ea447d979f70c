//! The first lines that an answer printed, and the command that shows the rest.

use super::{Session, StepResult};
use anyhow::Result;
use cli_support::term::{Term, Tone};
use cli_support::text::visible;
use design_schema::manifest::StepKind;
use judge::Kind;
use std::path::{Path, PathBuf};
use std::time::Duration;
use workbook::build::sources;
use workbook::runner::{self, Printed};
use workbook::steps::StepId;
use workbook::verdict;

const MAX_LINES: usize = 8;
/// In characters.
const MAX_LINE_LENGTH: usize = 200;
/// How long to rerun a test for. An endless loop must not make the learner wait for a second full timeout.
const TIMEOUT: Duration = Duration::from_secs(3);
/// Code that contains none of these is not rerun.
const WAYS_TO_PRINT: [&str; 5] = ["print!", "println!", "dbg!", "stdout", "stderr"];

/// What an answer printed in one test.
pub(crate) struct Excerpt {
    test: String,
    printed: Printed,
    command: String,
    /// A policy is probed before it is simulated.
    is_policy: bool,
}

impl Excerpt {
    /// Takes the failing test's output or, if there is none, that of the first test in which the answer prints.
    pub(crate) fn find(
        session: &Session,
        result: &StepResult,
        program: &Path,
        stop: &dyn Fn() -> bool,
    ) -> Result<Option<Excerpt>> {
        let (at, entry) = (result.at, session.catalogue.entry(result.at));
        let folder = session.workspace.exercise(&entry.folder);
        if !may_print(session, at, &folder) {
            return Ok(None);
        }
        let mut tests = verdict::tests_in_order(&workbook::read_text(&folder.join(entry.tests(at.step)))?);
        if let Some(failure) = &result.failure {
            tests.sort_by_key(|test| *test != failure.verdict.test);
            if failure.verdict.kind == Kind::Timeout {
                tests.truncate(1);
            }
        }
        for test in tests.into_iter().take_while(|_| !stop()) {
            let printed = runner::printed_by(&test, program, &folder, TIMEOUT, stop)?;
            if !printed.text.trim().is_empty() {
                let (package, step) = (&entry.manifest.slug, entry.test(at.step));
                let command = format!("cargo test -p {package} --test {step} {test} -- --exact --nocapture");
                let is_policy = session.catalogue.kind(at) == StepKind::Operate;
                return Ok(Some(Excerpt { test, printed, command, is_policy }));
            }
        }
        Ok(None)
    }

    pub(crate) fn text(&self, term: &Term) -> String {
        let mut out = term.hang("", 2, &format!("In {}, your code printed:", self.test));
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
            .filter(|file| !other_answers.contains(file))
            .any(|file| workbook::read_text(&file).is_ok_and(|text| text.lines().any(prints)))
}
