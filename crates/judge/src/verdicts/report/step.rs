//! Follows a step's tests under an exercise's plain `cargo test`, to say one thing when the last of them ends.
//!
//! The harness has no hook for that moment, so the tests are counted. Each step's tests are one process.

use super::after_pass::{self, Declared};
use super::{Report, compact, ending, footer};
use crate::customers::Customer;
use crate::{test_file, text};
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::path::Path;
use std::sync::{Mutex, OnceLock, PoisonError};
use std::{env, panic, thread};

/// Records a test's report, and prints the step's outcome if it was the last.
///
/// # Panics
/// When the whole step is running, a failure ends its test without a message. Only the first failure in the file's
/// order is explained, which doesn't depend on the test that happens to finish first.
pub(super) fn record(report: &Report, package: &str) {
    static REPORTS: Mutex<BTreeMap<String, Report>> = Mutex::new(BTreeMap::new());
    static DECLARED: OnceLock<Declared> = OnceLock::new();
    // A learner's own test in the answer file may have the same name as one of ours.
    let answer_module = format!("{}::", report.step);
    if thread::current()
        .name()
        .is_some_and(|name| name.starts_with(&answer_module))
    {
        return;
    }
    // Tests run in their exercise's folder.
    let source = text::read(&Path::new("tests").join(format!("{}.rs", report.step))).unwrap_or_default();
    let declared = DECLARED.get_or_init(|| Declared::read(report));
    let customers = declared.customers(&source);
    if let Some(customer) = customers.iter().find(|customer| customer.test == report.test) {
        return record_customer(customer, &customers, report, package);
    }
    let tests = tests_in(&source, &customers);
    let Some(tests) = tests.filter(|tests| tests.contains(&report.test.as_str())) else {
        return;
    };
    let runs_whole_step = env::args().skip(1).all(|argument| leaves_the_run_alone(&argument));
    let mut reports = REPORTS.lock().unwrap_or_else(PoisonError::into_inner);
    reports.insert(report.test.clone(), report.clone());
    let is_last = reports.len() == tests.len();
    let failures = Vec::from_iter(tests.iter().filter_map(|test| reports.get(*test)).filter(|r| !r.passed));
    let outcome = match failures[..] {
        [] if is_last => {
            let after_pass = declared.text(&Vec::from_iter(reports.values().cloned()), &source, package);
            Some(ending::text(report, package, &after_pass))
        }
        [] if env::args()
            .skip(1)
            .filter(|argument| !argument.starts_with('-'))
            .any(|name| name == report.test) =>
        {
            Some(format!(
                "To run the rest of this step:\ncargo test -p {package} --test {}\n",
                report.step
            ))
        }
        [first, ref others @ ..] if is_last && runs_whole_step => {
            Some(compact::text(first) + &footer::for_step(first, others, package))
        }
        _ => None,
    };
    if let Some(outcome) = outcome {
        show(&outcome);
    }
    drop(reports);
    if runs_whole_step && !report.passed {
        panic::resume_unwind(Box::new(report.title()));
    }
}

/// Prints both customers' results after the second. A miss gets no diagnosis, because it is a choice, not a mistake.
fn record_customer(customer: &Customer, customers: &[Customer], report: &Report, package: &str) {
    static REPORTS: Mutex<Vec<Report>> = Mutex::new(Vec::new());
    let mut reports = REPORTS.lock().unwrap_or_else(PoisonError::into_inner);
    reports.push(report.clone());
    let alone = || after_pass::one_customer(customers, report, &Vec::from_iter(env::args().skip(1)), package);
    if let Some(summary) = after_pass::both_customers(customers, &reports, package).or_else(alone) {
        show(&summary);
    }
    drop(reports);
    if let Some(why) = after_pass::unsatisfied(customer, report).filter(|_| !report.passed) {
        print!("{why}");
        panic::resume_unwind(Box::new(why));
    }
}

/// The harness would capture `println!`, and hide it if this test passes.
fn show(text: &str) {
    let _ = io::stdout().write_all(format!("\n{text}\n").as_bytes());
}

/// Any other argument may select tests, or ask for each test's own output, as an editor does.
fn leaves_the_run_alone(argument: &str) -> bool {
    ["--quiet", "-q"].contains(&argument) || argument.starts_with("--test-threads=")
}

/// The step's own tests, in order. Returns `None` unless each plainly gives one verdict, because waiting for a verdict
/// that never comes would hide the others.
fn tests_in<'a>(source: &'a str, customers: &[Customer]) -> Option<Vec<&'a str>> {
    if source.contains("/*") || source.contains("#[cfg") || source.contains("#[should_panic") {
        return None;
    }
    let tests = test_file::tests(source).into_iter();
    tests
        .filter(|test| !test.is_ignored && customers.iter().all(|customer| customer.test != test.name))
        .map(|test| (test.verdicts == 1).then_some(test.name))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    const JUDGED: &str = "#[test]\nfn recovers() {\n    run(answer)\n        .assert_passes();\n}\n";

    #[test]
    fn ignored_tests_and_comments_are_not_waited_for() {
        let others = "// #[test]\n// fn old() {}\n#[test]\n#[ignore = \"later\"]\nfn claim() {}\nfn helper() {}\n";
        assert_eq!(tests_in(&format!("{others}{JUDGED}"), &[]), Some(vec!["recovers"]));
    }

    #[test]
    fn a_file_that_may_not_give_one_verdict_per_test_is_not_followed() {
        for addition in [
            "#[test]\nfn my_own() {\n    assert!(false);\n}\n".into(),
            "#[test]\nfn twice() {\n    a().assert_passes();\n    b().assert_passes();\n}\n".into(),
            format!("/*\n{JUDGED}*/"),
            format!("#[cfg(windows)]\n{JUDGED}"),
        ] {
            assert_eq!(tests_in(&format!("{JUDGED}{addition}"), &[]), None, "{addition}");
        }
    }

    #[test]
    fn every_step_of_every_design_is_followed() {
        let exercises = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../exercises");
        let designs = ending::names_in(&exercises, ending::is_design);
        assert!(!designs.is_empty());
        for folder in designs.iter().map(|design| exercises.join(design).join("tests")) {
            for file in ending::names_in(&folder, ending::is_step) {
                let source = fs::read_to_string(folder.join(&file)).unwrap();
                let expected = source.matches("#[test]").count() - source.matches("#[ignore").count();
                let found = tests_in(&source, &[]).map(|tests| tests.len());
                assert_eq!(
                    found,
                    Some(expected),
                    "each test in {folder:?}/{file} must call `assert_passes` once"
                );
            }
        }
    }
}
