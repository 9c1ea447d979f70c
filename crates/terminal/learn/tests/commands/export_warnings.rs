//! Tests of what `export` says about work that may earn no points.

use crate::fixture::{Fixture, OPERATE, results, tests_of, verdict};
use std::fs;

#[track_caller]
fn export(fixture: &Fixture, expected: &str) -> String {
    let result = fixture.learn(&["export"]);
    fs::remove_file(fixture.path("my-answers.zip")).unwrap();
    assert!(
        result.code == 0 && result.out.contains(expected),
        "{}{}",
        result.out,
        result.err
    );
    result.out
}

#[test]
fn a_started_worksheet_is_listed_until_it_is_committed() {
    let fixture = Fixture::with_solution();
    assert!(!export(&fixture, "exported").contains("points"));
    let one_answer = fixture.sheet().replacen("answer = []", "answer = [10, 20]", 1);
    fs::write(fixture.exercise("worksheet.toml"), one_answer).unwrap();
    export(&fixture, "unfinished or unreadable: 02/predict.");
    fixture.answer("[10, 20]");
    export(&fixture, "Worksheet not committed: 02/predict.");
    fixture.learn(&["check", "02/predict"]);
    let out = export(&fixture, "Not started: 02/calculate, 02/choose, 02/operate, 02/attack.");
    assert!(out.contains("Your course may not have set these"), "{out}");
    assert!(!out.contains("predict") && !out.contains("Claim"), "{out}");
}

#[test]
fn code_is_listed_unless_its_current_version_has_passed() {
    let fixture = Fixture::with_solution();
    let tests = tests_of(&fixture, "step4_operate");
    fs::write(fixture.exercise(OPERATE), "fn first() {}").unwrap();
    export(&fixture, "current code: 02/operate.");
    let (name, json) = verdict("step4_operate", &tests[0], "too slow");
    fixture.stub_tests(&results(&tests, &[&tests[0]]), 101, &[(&name, json)]);
    fixture.learn(&["check", "02/operate"]);
    export(&fixture, "Failing: 02/operate.");
    fs::write(fixture.exercise(OPERATE), "fn second() {}").unwrap();
    export(&fixture, "current code: 02/operate.");
    fixture.stub_tests(&results(&tests, &[]), 0, &[]);
    fixture.learn(&["check", "02/operate"]);
    let out = export(&fixture, "Claim not committed: 02/operate.");
    assert_eq!(out.matches("02/operate").count(), 1, "{out}");
}
