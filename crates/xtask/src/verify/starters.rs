//! The pristine starters: committed copies in `.starter/` of each exercise, what they must do, and the solutions.

use super::generated::Sandbox;
use super::margins::Margins;
use super::programs::Programs;
use super::reached::Reached;
use super::{Part, Problem};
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
pub(super) fn folder(place: &Workspace, entry: &Entry) -> PathBuf {
    place.pristine(&entry.folder)
}

/// Makes what stands in exercises/ the pristine copy; returns how many files there are.
pub(super) fn accept(place: &Workspace, folder: &str) -> Result<usize> {
    let (from, to) = (place.exercise(folder), place.pristine(folder));
    fs::create_dir_all(to.join("src")).with_context(|| format!("cannot create {}", to.display()))?;
    let wanted = answers::of(&from);
    for file in &wanted {
        files::write_atomically(&to.join(file), &workbook::read_text(&from.join(file))?)?;
    }
    for file in answers::of(&to).into_iter().filter(|f| !wanted.contains(f)) {
        fs::remove_file(to.join(&file)).with_context(|| format!("cannot remove {}", file.display()))?;
    }
    Ok(wanted.len())
}

/// On a clean checkout exercises/ is the pristine copy.
pub(super) fn check(place: &Workspace, entry: &Entry) -> Result<Vec<Problem>> {
    let (exercise, pristine) = (place.exercise(&entry.folder), folder(place, entry));
    let (a, b) = (answers::of(&exercise), answers::of(&pristine));
    let number = entry.number();
    if b.is_empty() {
        return Ok(vec![format!(
            "{} is missing; run `cargo learn verify {number} --accept-starters` to create it from exercises/{}",
            place.shown(&pristine),
            entry.folder
        )]);
    }
    let mut out = Vec::new();
    for file in a.iter().chain(b.iter().filter(|f| !a.contains(f))) {
        // Line ends may differ between systems.
        let read = |folder: &Path| {
            files::read_if_there(&folder.join(file)).map(|b| b.map(|b| String::from_utf8_lossy(&b).replace('\r', "")))
        };
        if read(&exercise)? != read(&pristine)? {
            out.push(format!(
                "{} differs from its pristine copy in {}.\nIf this is your own answer, verify in a clean clone. If you meant to change the starter, run `cargo learn verify {number} --accept-starters` and commit both copies.",
                place.shown(&exercise.join(file)),
                place.shown(&pristine)
            ));
        }
    }
    Ok(out)
}

/// Compiles and runs the pristine starter: no warnings, and each step fails as it should.
pub(super) fn run(place: &Workspace, entry: &Entry, made: &Sandbox) -> Result<Vec<Problem>> {
    let programs = Programs::compile(&made.root, &made.starter, Some(&made.target))?;
    if !programs.errors.is_empty() {
        return Ok(programs
            .errors
            .iter()
            .map(|e| format!("the starter does not compile; {}:\n{e}", accepting(entry)))
            .collect());
    }
    let mut out: Vec<_> = programs
        .warnings
        .iter()
        .map(|w| format!("the starter compiles with a warning; {}:\n{w}", accepting(entry)))
        .collect();
    for (i, step) in entry.manifest.steps.iter().enumerate() {
        let test = entry.test(i);
        let ran = programs.run(&test, &made.root.join("starter"), &[], &[])?;
        let source = workbook::read_text(&place.exercise(&entry.folder).join(format!("tests/{test}.rs")))?;
        let questions = entry.manifest.questions.len();
        out.extend(starter_problem(&ran, entry, step.kind, &test, &source, questions));
    }
    Ok(out)
}

/// How a starter is mended.
fn accepting(entry: &Entry) -> String {
    format!(
        "fix exercises/{}, then run `cargo learn verify {} --accept-starters`",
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
        Finding::Holds { .. } => {
            return Some(format!(
                "{test}: the pristine starter passes, so its tests check nothing; make each test call the learner's answer, and end the starter with todo!"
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
    if failure.holding > 0 {
        return Some(format!(
            "{test}: {} of {} tests pass on the pristine starter; each must call the learner's answer",
            failure.holding, failure.tests
        ));
    }
    (v.kind != Kind::Todo).then(|| {
        format!(
            "{test}, {}: should fail at the starter's own todo!, but reports {:?} ({:?}); make sure nothing fails before the todo!",
            v.test, v.observed, v.kind
        )
    })
}

/// The solution's test program, with the exercise's tests as modules.
pub(super) const TESTS: &str = "steps";

/// The package of a design's solution, and its tests.
pub(super) fn solution(place: &Workspace, entry: &Entry, profile: &str) -> Result<(String, Programs)> {
    let path = place.root.join("solutions").join(&entry.folder).join("Cargo.toml");
    let manifest: toml::Table =
        toml::from_str(&workbook::read_text(&path)?).with_context(|| format!("{}", path.display()))?;
    let package = manifest
        .get("package")
        .and_then(|p| p.get("name"))
        .and_then(toml::Value::as_str)
        .unwrap_or_default();
    Ok((
        package.into(),
        Programs::compile_as(profile, &place.root, package, None)?,
    ))
}

/// The solutions of these steps pass the same test files.
pub(super) fn solutions(
    place: &Workspace,
    entry: &Entry,
    steps: &[usize],
    pools: u64,
    reached: &mut Reached,
) -> Result<Part> {
    let folder = place.root.join("solutions").join(&entry.folder);
    let (package, programs) = solution(place, entry, "test")?;
    if !programs.errors.is_empty() {
        let errors = programs
            .errors
            .iter()
            .map(|e| format!("the solution does not compile; fix this error:\n{e}"));
        return Ok(errors.collect::<Vec<_>>().into());
    }
    let mut out: Vec<_> = programs
        .warnings
        .iter()
        .map(|w| format!("the solution compiles with a warning; fix it:\n{w}"))
        .collect();
    if !programs.has(TESTS) {
        out.push(format!(
            "{}: the package {package} has no [[test]] with name = {TESTS:?} and path = \"steps.rs\"; add it",
            place.shown(&folder.join("Cargo.toml"))
        ));
        return Ok(out.into());
    }
    let mut margins = Margins::default();
    for &i in steps {
        let test = entry.test(i);
        let source = workbook::read_text(&place.exercise(&entry.folder).join(format!("tests/{test}.rs")))?;
        // Only a learner's Rust is run on the seeds of a pool; a worksheet is judged by the chapter's one run.
        let pools = if entry.manifest.steps[i].kind == StepKind::Predict {
            1
        } else {
            pools
        };
        for pool in 0..pools {
            let ran = programs.run(
                TESTS,
                &folder,
                &[&format!("{test}::")],
                &[("DSR_POOL", pool.to_string())],
            )?;
            for v in &ran.verdicts {
                margins.add(v);
                // One pool is kept: the same seeds give the same values.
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
    Ok(Part { problems: out, report })
}
