//! Plain `cargo test` prints each of an exercise's diagnoses once.

use judge::report::ObjectiveResult;
use judge::verdict::TestId;
use judge::{Kind, Report, Verdict, at_most};
use std::env;
use std::process::Command;

const CHILD: &str = "DSR_REPEATS_TEST_CHILD";

/// Each failing test, with its misconception and the objective that it misses.
const FAILURES: [(&str, Option<&str>, &str); 6] = [
    ("first", Some("dns"), "missing"),
    ("same_misconception", Some("dns"), "failed"),
    ("other_misconception", Some("drain"), "missing"),
    ("undiagnosed", None, "missing"),
    ("same_objective", None, "missing"),
    ("other_objective", None, "failed"),
];

fn fail_every_test() {
    for (test, misconception, objective) in FAILURES {
        let id = TestId { step: "step3_operate".into(), test: test.into() };
        let mut report = Report::from(Verdict::fail("19-live-migration", &id, Kind::Trade));
        report.verdict.misconception = misconception.map(Into::into);
        report.verdict.instead = format!("the story of {test}");
        report.objectives = vec![ObjectiveResult::exact(
            objective,
            objective,
            1.0,
            at_most(0.0),
            "",
            |n| n.to_string(),
        )];
        std::panic::catch_unwind(|| report.assert_passes()).unwrap_err();
    }
}

/// Runs the test below in a child process, as a test of `package`.
fn output_as(package: &str) -> String {
    let output = Command::new(env::current_exe().unwrap())
        .args(["repeats::", "--nocapture"])
        .envs([(CHILD, "1"), ("CARGO_PKG_NAME", package)])
        .env_remove("DSR_VERDICTS")
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_repeated_diagnosis_still_fails_but_points_to_the_first() {
    if env::var_os(CHILD).is_some() {
        return fail_every_test();
    }
    let shown = output_as("live-migration");
    let stories = Vec::from_iter(
        shown
            .lines()
            .filter_map(|line| Some(line.split_once("the story of ")?.1)),
    );
    assert_eq!(
        stories,
        ["first", "other_misconception", "undiagnosed", "other_objective"]
    );
    for pointer in [
        "same_misconception\nIt has the same diagnosis as `first`",
        "same_objective\nIt fails on the same objective as `undiagnosed`",
        "cargo test -p live-migration --test step3_operate first -- --exact",
    ] {
        assert!(shown.contains(pointer), "{pointer}: {shown}");
    }
    assert_eq!(output_as("designs").matches("the story of").count(), FAILURES.len());
}
