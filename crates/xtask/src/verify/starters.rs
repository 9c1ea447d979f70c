//! Checks that starters match their `.starter/` copies and fail as intended, and that reference solutions pass.

use super::binaries::TestBinaries;
use super::margins::Margins;
use super::reached::Reached;
use super::sandbox::Sandbox;
use super::{CheckResult, Problem, verdicts};
use crate::answers;
use crate::files;
use crate::runner::Ran;
use crate::steps::Entry;
use crate::verdict::{self, Finding};
use crate::workspace::Workspace;
use anyhow::{Context, Result};
use design_schema::manifest::StepKind;
use judge::verdict::Kind;
use std::fs;
use std::path::{Path, PathBuf};

/// Folder of the pristine copies of a design.
pub(super) fn folder(workspace: &Workspace, entry: &Entry) -> PathBuf {
    workspace.pristine(&entry.folder)
}

/// Copies the exercise's files to `.starter/` and returns their number.
pub(super) fn accept(workspace: &Workspace, folder: &str) -> Result<usize> {
    let (from, to) = (workspace.exercise(folder), workspace.pristine(folder));
    fs::create_dir_all(to.join("src")).with_context(|| format!("cannot create {}", to.display()))?;
    let current = answers::list(&from);
    for file in &current {
        files::write_atomically(&to.join(file), &workbook::read_text(&from.join(file))?)?;
    }
    for file in answers::list(&to).into_iter().filter(|f| !current.contains(f)) {
        fs::remove_file(to.join(&file)).with_context(|| format!("cannot remove {}", file.display()))?;
    }
    Ok(current.len())
}

/// Checks that the exercise matches its pristine copy.
pub(super) fn check(workspace: &Workspace, entry: &Entry) -> Result<Vec<Problem>> {
    let (exercise, pristine) = (workspace.exercise(&entry.folder), folder(workspace, entry));
    let (a, b) = (answers::list(&exercise), answers::list(&pristine));
    let number = entry.number();
    if b.is_empty() {
        return Ok(vec![format!(
            "{} is missing; run `cargo xtask verify {number} --accept-starters` to create it from exercises/{}",
            workspace.display_path(&pristine),
            entry.folder
        )]);
    }
    let mut out = Vec::new();
    for file in a.iter().chain(b.iter().filter(|f| !a.contains(f))) {
        // Ignore differences in line endings.
        let read = |folder: &Path| {
            files::read_if_exists(&folder.join(file))
                .map(|bytes| bytes.map(|bytes| Vec::from_iter(bytes.into_iter().filter(|byte| *byte != b'\r'))))
        };
        if read(&exercise)? != read(&pristine)? {
            out.push(format!(
                "{} differs from its pristine copy in {}.\nIf this is your own answer, verify in a clean clone. If you meant to change the starter, run `cargo xtask verify {number} --accept-starters` and commit both copies.",
                workspace.display_path(&exercise.join(file)),
                workspace.display_path(&pristine)
            ));
        }
    }
    Ok(out)
}

/// Compiles and runs the pristine starter: no warnings, and each step fails as it should.
pub(super) fn run(workspace: &Workspace, entry: &Entry, sandbox: &Sandbox) -> Result<CheckResult> {
    let binaries = TestBinaries::compile(sandbox, &sandbox.starter)?;
    if !binaries.errors.is_empty() {
        return Ok(binaries
            .errors
            .iter()
            .map(|e| format!("the starter does not compile; {}:\n{e}", accepting(entry)))
            .collect::<Vec<_>>()
            .into());
    }
    let mut out: Vec<_> = binaries
        .warnings
        .iter()
        .map(|w| format!("the starter compiles with a warning; {}:\n{w}", accepting(entry)))
        .collect();
    let mut report = String::new();
    for (i, step) in entry.manifest.steps.iter().enumerate() {
        let test = entry.test(i);
        let ran = binaries.run(&test, &sandbox.root.join("starter"), &[], &[])?;
        let source = workbook::read_text(&workspace.exercise(&entry.folder).join(format!("tests/{test}.rs")))?;
        let questions = entry.manifest.questions.len();
        out.extend(starter_problem(&ran, entry, step.kind, &test, &source, questions));
        if let Finding::Fails(failure) = verdict::find(&ran, &entry.folder, &test, &source)
            && step.kind.has_scorecard()
        {
            report += &format!("      {test}: {}\n", verdicts::sentences(&failure.verdict));
        }
    }
    Ok(CheckResult { problems: out, report })
}

/// Instructions for fixing a starter.
fn accepting(entry: &Entry) -> String {
    format!(
        "fix exercises/{}, then run `cargo xtask verify {} --accept-starters`",
        entry.folder,
        entry.number()
    )
}

fn starter_problem(
    ran: &Ran,
    entry: &Entry,
    kind: StepKind,
    test: &str,
    source: &str,
    questions: usize,
) -> Option<Problem> {
    let failure = match verdict::find(ran, &entry.folder, test, source) {
        Finding::Passes { .. } => {
            return Some(format!(
                "{test}: the pristine starter passes, so its tests check nothing; make each test call the learner's answer, and make the starter fail"
            ));
        }
        Finding::Fails(failure) => failure,
    };
    let v = &failure.verdict;
    if kind == StepKind::Predict {
        let want = format!("not committed: 0 of {questions} questions answered");
        let said = v.kind == Kind::Uncommitted && (v.observed.contains(&want) || ran.output.contains(&want));
        return (!said).then(|| {
            format!(
                "{test}: the pristine worksheet should report {want:?}, but reports {:?} ({:?}); make the test check `\"worksheet.toml\"`, and clear the worksheet's answers",
                v.observed, v.kind
            )
        });
    }
    if kind.has_scorecard() {
        return running_starter_problem(v).map(|why| format!("{test}, {}: {why}", v.test));
    }
    if failure.passing > 0 {
        return Some(format!(
            "{test}: {} of {} tests pass on the pristine starter; each must call the learner's answer",
            failure.passing, failure.tests
        ));
    }
    (v.kind != Kind::Todo).then(|| {
        format!(
            "{test}, {}: should fail at the starter's own todo!, but reports {:?} ({:?}); make sure nothing fails before the todo!",
            v.test, v.observed, v.kind
        )
    })
}

/// Checks the first failure of a choose or operate starter.
fn running_starter_problem(report: &judge::Report) -> Option<&'static str> {
    if report.unmet().is_none_or(|unmet| unmet.is_rule()) {
        return Some("the starter must be a plausible design that runs and misses a limit");
    }
    // Every route marks a starter's report before it shows it.
    let mut shown = report.clone();
    judge::starter::mark(&mut shown);
    let text = verdicts::sentences(&shown).to_lowercase();
    let mut words = text.split(|c: char| !c.is_alphabetic());
    words.any(|word| matches!(word, "you" | "your" | "yours")).then_some(
        "the starter's feedback addresses the learner, who didn't write it; say “this policy” or “this design”",
    )
}

/// The solution's test program, with the exercise's tests as modules.
pub(super) const TESTS: &str = "steps";

/// The package of a design's solution, and its tests.
fn solution(workspace: &Workspace, entry: &Entry) -> Result<(String, TestBinaries)> {
    let path = workspace.root.join("solutions").join(&entry.folder).join("Cargo.toml");
    let manifest: toml::Table =
        toml::from_str(&workbook::read_text(&path)?).with_context(|| format!("{}", path.display()))?;
    let package = manifest
        .get("package")
        .and_then(|p| p.get("name"))
        .and_then(toml::Value::as_str)
        .unwrap_or_default();
    Ok((
        package.into(),
        TestBinaries::compile_in(&workspace.root, package, None, &[workspace.exercise(&entry.folder)])?,
    ))
}

/// Checks that these steps' solutions pass the exercise's tests.
pub(super) fn solutions(
    workspace: &Workspace,
    entry: &Entry,
    steps: &[usize],
    pools: u64,
    reached: &mut Reached,
) -> Result<CheckResult> {
    let folder = workspace.root.join("solutions").join(&entry.folder);
    let (package, binaries) = solution(workspace, entry)?;
    if !binaries.errors.is_empty() {
        let errors = binaries
            .errors
            .iter()
            .map(|e| format!("the solution does not compile; fix this error:\n{e}"));
        return Ok(errors.collect::<Vec<_>>().into());
    }
    let mut out: Vec<_> = binaries
        .warnings
        .iter()
        .map(|w| format!("the solution compiles with a warning; fix it:\n{w}"))
        .collect();
    if !binaries.has(TESTS) {
        out.push(format!(
            "{}: the package {package} has no [[test]] with name = {TESTS:?} and path = \"steps.rs\"; add it",
            workspace.display_path(&folder.join("Cargo.toml"))
        ));
        return Ok(out.into());
    }
    let mut margins = Margins::default();
    for &i in steps {
        let test = entry.test(i);
        let source = workbook::read_text(&workspace.exercise(&entry.folder).join(format!("tests/{test}.rs")))?;
        // Seed sets apply only to Rust steps. Worksheets are judged against the chapter's single run.
        let pools = if entry.manifest.steps[i].kind == StepKind::Predict {
            1
        } else {
            pools
        };
        for pool in 0..pools {
            let ran = binaries.run(
                TESTS,
                &folder,
                &[&format!("{test}::")],
                &[("DSR_POOL", pool.to_string())],
            )?;
            for v in &ran.verdicts {
                margins.add(v);
                out.extend(
                    v.warnings
                        .iter()
                        .map(|w| format!("{test}: the solution must not get a warning: {w}")),
                );
                // Record only the first seed set, so that the values are reproducible.
                if pool == 0 {
                    reached.add(v);
                }
            }
            if let Finding::Fails(failure) = verdict::find(&ran, &entry.folder, &test, &source) {
                let v = &failure.verdict;
                out.push(format!(
                    "{test}, {}: the solution fails on seed set {pool} ({:?}): {} {}\nFix the solution, or change the limit in the test.",
                    v.test, v.kind, v.observed, v.instead
                ));
            }
        }
    }
    out.extend(margins.problems("the solution"));
    let report = margins.nearest().map_or_else(String::new, |m| format!("      {m}\n"));
    Ok(CheckResult { problems: out, report })
}
