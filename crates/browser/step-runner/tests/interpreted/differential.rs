//! Stored answers must get the same verdicts through the interpreter as they do when compiled.

use crate::stored::{self, Role, Stored};
use crate::verdict;
use design_schema::scorecard::CLAIM_TEST;
use interpreter::ErrorKind;
use judge::{Kind, Verdict};
use std::env;

/// Between them, these cover every kind of step and of conversion, and their simulations are short.
const SAMPLE: [&str; 8] = [
    "01/calculate",
    "07/attack",
    "09/operate",
    "11/choose",
    "15/calculate",
    "15/operate",
    "16/attack",
    "17/calculate",
];

#[test]
#[ignore = "slow: type-checks every stored answer"]
fn every_stored_file_is_accepted_apart_from_a_few_outside_the_subset() {
    let all = stored::all();
    let mut unsupported = Vec::new();
    let mut problems = Vec::new();
    for file in &all {
        let Err(error) = file.step.check(&file.source) else {
            continue;
        };
        let is_essential = matches!(file.role, Role::Starter | Role::Solution);
        let list = match error.kind == ErrorKind::Unsupported && !is_essential {
            true => &mut unsupported,
            false => &mut problems,
        };
        list.push(format!("{}:{error}", file.path));
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
    println!("{} of {} files are outside the subset", unsupported.len(), all.len());
    assert!(unsupported.len() * 50 <= all.len(), "\n{}", unsupported.join("\n"));
}

#[test]
#[ignore = "slow: simulates every choose and operate starter"]
fn every_starter_file_is_unfinished_or_misses_a_limit() {
    assert_expected_verdicts(stored::all().iter().filter(|file| file.role == Role::Starter));
}

/// The nightly `release/verdicts` step runs the reference solutions through the shipped module.
#[test]
fn a_sample_of_alternatives_and_misconceptions_get_their_verdicts() {
    let all = stored::all();
    for step in SAMPLE.map(crate::step) {
        let files = || all.iter().filter(|file| std::ptr::eq(file.step, step));
        let alternative = files().find(|file| file.role == Role::Alternative);
        let wrong = files().find(|file| matches!(file.role, Role::Wrong { misconception: Some(_), .. }));
        assert_expected_verdicts(alternative.into_iter().chain(wrong));
    }
}

/// Set `DSR_ONLY` to run only the files whose paths contain some text, such as `02-fan-out-search/src`.
#[test]
#[ignore = "runs every stored answer, which takes many minutes"]
fn nightly_every_stored_answer_gets_its_verdict() {
    let only = env::var("DSR_ONLY").unwrap_or_default();
    let mut all = stored::all();
    all.retain(|file| file.path.contains(&only));
    assert!(!all.is_empty(), "no stored file's path contains {only:?}");
    assert_expected_verdicts(all.iter());
}

fn assert_expected_verdicts<'a>(files: impl Iterator<Item = &'a Stored>) {
    let mut problems = Vec::new();
    for file in files {
        match compare(file) {
            Ok(summary) => println!("{}: {summary}", file.path),
            Err(problem) => {
                println!("{}: MISMATCH", file.path);
                problems.push(format!("{}: {problem}", file.path));
            }
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

/// Runs the tests up to the first failure, which is the one that a learner sees.
fn compare(file: &Stored) -> Result<String, String> {
    let answer = match file.step.check(&file.source) {
        Ok(answer) => answer,
        Err(error) if error.kind == ErrorKind::Unsupported => return Ok(error.to_string()),
        Err(error) => return Err(error.to_string()),
    };
    let mut identical = 0;
    let mut failure = None;
    // Only the reference solution's claim is measured, because the others have no expected value.
    for test in file
        .step
        .tests
        .iter()
        .filter(|test| !test.ignored || (test.name == CLAIM_TEST && file.role == Role::Solution))
    {
        let outcome = answer
            .run(test.name)
            .ok_or_else(|| format!("{} gave no verdict", test.name))?;
        if let Some(compiled) = compiled_verdict(file, test.name) {
            if compiled != outcome.verdict {
                return Err(format!("\ncompiled:    {compiled}\ninterpreted: {}", outcome.verdict));
            }
            identical += 1;
        }
        failure = Some(verdict(&outcome)).filter(|verdict| !verdict.passed);
        if failure.is_some() {
            break;
        }
    }
    match is_expected(&file.role, failure.as_ref()) {
        true => Ok(format!(
            "as expected, and {identical} verdicts are identical when compiled"
        )),
        false => Err(format!(
            "expected the result for {:?}, but the first failure is {failure:?}",
            file.role
        )),
    }
}

/// Available for the answers that are compiled into this build: by default, the reference solutions.
fn compiled_verdict(file: &Stored, test: &str) -> Option<String> {
    let wanted = [file.step.design, file.step.step, &file.name, test];
    step_runner::checks()
        .find(|check| [check.design, check.step, check.answer, check.test] == wanted)?
        .run()
}

fn is_expected(role: &Role, failure: Option<&Verdict>) -> bool {
    match role {
        Role::Solution | Role::Alternative => failure.is_none(),
        Role::Starter => failure.is_some_and(|verdict| verdict.kind == Kind::Todo || !verdict.measured.is_empty()),
        Role::Wrong { rejected_by, misconception } => {
            failure.is_some_and(|verdict| verdict.test == *rejected_by && verdict.misconception == *misconception)
        }
    }
}
