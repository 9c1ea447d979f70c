//! `cargo xtask released-answers --run`: runs the current tests on every release's worksheets, and on the supported
//! releases' solutions and alternatives.

use super::binaries::TestBinaries;
use super::sandbox::Sandbox;
use super::{CheckResult, Problem, part};
use crate::answers::rust_files;
use crate::repo::{self, OLDEST_SUPPORTED, RELEASES};
use crate::runner::Ran;
use crate::steps::Entry;
use crate::{Outcome, Session};
use anyhow::{Result, ensure};
use design_schema::manifest::StepKind;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use xshell::Shell;

const CORRECTIONS: &str = "crates/xtask/corrected-verdicts.toml";

/// A documented correction of a wrong verdict.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Correction {
    tests: BTreeSet<String>,
    changelog: String,
}

struct Answer {
    /// The first release that has it, and its path there.
    name: String,
    step: String,
    source: PathBuf,
    /// The folder in which its tests run, and find the worksheet.
    solution: PathBuf,
}

pub(crate) fn run(sh: &Shell, session: &Session, designs: &[String]) -> Result<Outcome> {
    let folders = repo::design_folders(sh, designs)?;
    let corrections: BTreeMap<String, Correction> = repo::read_toml(sh, CORRECTIONS)?;
    let changelog = sh.read_file("CHANGELOG.md")?;
    for (name, correction) in &corrections {
        let documents = |line: &str| line.starts_with("- *Verdict change*") && line.contains(&correction.changelog);
        ensure!(
            changelog.lines().any(documents),
            "{CORRECTIONS}: {name} must quote a verdict change in CHANGELOG.md"
        );
    }
    let extracted = repo::target_dir(sh).join("released-solutions");
    for release in RELEASES {
        release.extract(sh, &["solutions"], &extracted.join(release.version))?;
    }
    let mut problems = 0;
    for entry in session
        .catalogue
        .entries
        .iter()
        .filter(|entry| folders.contains(&entry.folder))
    {
        let answers = distinct_answers(sh, entry, &extracted)?;
        let title = format!(
            "{}: {}",
            entry.folder,
            cli_support::text::plural(answers.len(), "released answer")
        );
        problems += part(session, &title, || check(session, entry, &answers, &corrections))?;
    }
    Ok(if problems == 0 { Outcome::Done } else { Outcome::Failed })
}

/// Omits those that are still in `solutions/` unchanged, because `verify` runs them.
fn distinct_answers(sh: &Shell, entry: &Entry, extracted: &Path) -> Result<Vec<Answer>> {
    let no_code = extracted.join("empty.rs");
    sh.write_file(&no_code, "")?;
    let (mut answers, mut seen) = (Vec::new(), BTreeSet::new());
    for (index, step) in entry.manifest.steps.iter().enumerate() {
        let files = |solution: &Path| {
            let mut files = rust_files(&solution.join("styles").join(entry.test(index)));
            files.push(solution.join(entry.file(index)));
            files.retain(|file| file.is_file());
            files
        };
        for file in files(&sh.current_dir().join("solutions").join(&entry.folder)) {
            seen.insert(sh.read_file(file)?);
        }
        let is_worksheet = step.kind == StepKind::Predict;
        let oldest = if is_worksheet {
            RELEASES[0].version
        } else {
            OLDEST_SUPPORTED
        };
        for release in repo::releases_since(oldest) {
            let solution = extracted.join(release.version).join("solutions").join(&entry.folder);
            for file in files(&solution) {
                if seen.insert(sh.read_file(&file)?) {
                    answers.push(Answer {
                        name: cli_support::files::with_slashes(file.strip_prefix(extracted)?),
                        step: entry.test(index),
                        source: if is_worksheet { no_code.clone() } else { file },
                        solution: solution.clone(),
                    });
                }
            }
        }
    }
    Ok(answers)
}

fn check(
    session: &Session,
    entry: &Entry,
    answers: &[Answer],
    corrections: &BTreeMap<String, Correction>,
) -> Result<CheckResult> {
    let module = |index: usize| format!("answer_{index}");
    let modules = answers
        .iter()
        .enumerate()
        .map(|(index, answer)| (module(index), &answer.step, &answer.source));
    let sandbox = Sandbox::write_released(&session.place, entry, modules)?;
    let binaries = TestBinaries::compile(&sandbox, &sandbox.wrong)?;
    if !binaries.errors.is_empty() {
        return Ok(binaries.errors.into());
    }
    let mut result = CheckResult::default();
    for (index, Answer { name, solution, .. }) in answers.iter().enumerate() {
        let ran = binaries.run("all", solution, &[&format!("{}::", module(index))], &[])?;
        match problem(&ran, corrections.get(name)) {
            Some(problem) => result.problems.push(format!("{name} {problem}")),
            None if !ran.passed => result.report += &format!("      {name} fails as documented\n"),
            None => {}
        }
    }
    Ok(result)
}

fn problem(ran: &Ran, correction: Option<&Correction>) -> Option<Problem> {
    let failures = || ran.verdicts.iter().filter(|verdict| !verdict.passed);
    let failed: BTreeSet<String> = failures().map(|verdict| verdict.test.clone()).collect();
    if ran.verdicts.is_empty() || ran.passed != failed.is_empty() {
        return Some(format!("got no verdict:\n{}", ran.output));
    }
    if failed
        == correction
            .map(|correction| correction.tests.clone())
            .unwrap_or_default()
    {
        return None;
    }
    if ran.passed {
        return Some(format!(
            "passes again; restore the check, or remove it from {CORRECTIONS}"
        ));
    }
    let reasons: String = failures()
        .map(|verdict| format!("{}: {}\n", verdict.test, verdict.observed))
        .collect();
    Some(format!(
        "fails:\n{reasons}Fix the regression or, if its pass was wrong, list these tests in {CORRECTIONS}."
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::verdict::{Kind, TestId, Verdict};

    fn failing(tests: &[&str]) -> Ran {
        let id = |test: &str| TestId { step: "step3_operate".into(), test: test.into() };
        let failures = tests.iter().map(|test| Verdict::fail("99-x", &id(test), Kind::Trade));
        let verdicts = failures.chain([Verdict::pass("99-x", &id("easy"))]);
        Ran { passed: tests.is_empty(), verdicts: verdicts.map(Into::into).collect(), ..Ran::default() }
    }

    #[test]
    fn an_answer_must_fail_exactly_the_documented_tests() {
        let correction = Correction { tests: ["a".into()].into(), changelog: String::new() };
        let accepted =
            |correction| [&[][..], &["a"], &["a", "b"]].map(|tests| problem(&failing(tests), correction).is_none());
        assert_eq!(accepted(None), [true, false, false]);
        assert_eq!(accepted(Some(&correction)), [false, true, false]);
        assert!(
            problem(&Ran { passed: true, ..Ran::default() }, None).is_some(),
            "no test ran"
        );
    }
}
