//! Tests of scorecards and claims, using the recorded results of design 02's reference solution.

use crate::fixture::{DESIGN, Fixture, OPERATE, Stub, results, tests_of};
use design_schema::comparisons::{Compared, Comparisons};
use design_schema::scorecard::{CLAIM_TEST, Role};
use judge::score::Score;
use serde_json::{Value, json};
use std::fs;

pub(crate) const STEP: &str = "step4_operate";

pub(crate) fn compared(fixture: &Fixture, role: Role) -> Compared {
    let text = fs::read_to_string(fixture.path(&format!("crates/designs/{DESIGN}/comparisons.toml"))).unwrap();
    let mut all: Comparisons = toml::from_str(&text).unwrap();
    all.remove("operate")
        .unwrap()
        .into_iter()
        .find(|c| c.role == role)
        .unwrap()
}

pub(crate) fn report(test: &str, scores: &[&Score]) -> Value {
    let objective = |s: &&Score| {
        json!({
            "key": s.objective, "name": s.objective, "axis": "cost", "value": s.value, "limit": 7.0,
            "direction": s.direction, "unit": "", "value_text": s.text, "limit_text": "7", "uncertainty": null,
            "met": s.met, "conclusive": true, "failing_seeds": [],
        })
    };
    json!({
        "design": DESIGN, "step": STEP, "test": test, "passed": scores.iter().all(|s| s.met), "kind": "trade",
        "belief": null, "observed": "", "assumes": "", "instead": "", "ask": "", "replay": "",
        "objectives": scores.iter().map(objective).collect::<Vec<_>>(),
    })
}

/// Makes the step's tests report `scores`, and its claim measure 30.
pub(crate) fn stub(fixture: &Fixture, scores: &[Score]) {
    let tests = tests_of(fixture, STEP);
    let of = |test: &String| scores.iter().filter(|s| s.test == *test).collect::<Vec<_>>();
    let failed: Vec<&String> = tests.iter().filter(|t| of(t).iter().any(|s| !s.met)).collect();
    let mut claim = report(CLAIM_TEST, &[]);
    claim["measurement"] = json!({ "name": "n", "value": 30.0, "unit": "%", "text": "30.0%", "uncertainty": null });
    let reports = tests.iter().map(|test| report(test, &of(test))).chain([claim]);
    let files: Vec<_> = reports
        .map(|r| (format!("{}.json", r["test"].as_str().unwrap()), r.to_string()))
        .collect();
    let files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.clone())).collect();
    fixture.stub_tests(
        &results(&tests, &failed),
        if failed.is_empty() { 0 } else { 101 },
        &files,
    );
}

/// A fixture whose answer gets the results of a compared answer, and the output of checking it.
fn checked(role: Role) -> (Fixture, String) {
    let fixture = Fixture::new();
    stub(&fixture, &compared(&fixture, role).scores);
    let out = fixture.learn(&["check", "02/operate", "--scorecard"]).out;
    (fixture, out)
}

/// Instructions to repeat the stubbed failure, with these `fields` set in every verdict.
fn failure_with(fixture: &Fixture, fields: &Value) -> Vec<Stub> {
    let edit = |file: fs::DirEntry| {
        let mut verdict: Value = serde_json::from_slice(&fs::read(file.path()).unwrap()).unwrap();
        verdict
            .as_object_mut()
            .unwrap()
            .extend(fields.as_object().unwrap().clone());
        Stub::Verdict(file.file_name().into_string().unwrap(), verdict.to_string())
    };
    let verdicts = fs::read_dir(fixture.path("fake/verdicts")).unwrap().flatten().map(edit);
    let output = fs::read_to_string(fixture.path("fake/output")).unwrap();
    verdicts.chain([Stub::FailTests(output)]).collect()
}

pub(crate) fn claim_points(fixture: &Fixture) -> Value {
    let report: Value = serde_json::from_str(&fixture.learn(&["report", "--format", "json"]).out).unwrap();
    let steps = report["designs"][0]["steps"].as_array().unwrap();
    steps.iter().find(|s| s["step"] == "02/operate/claim").unwrap()["points"].clone()
}

#[test]
fn a_failure_shows_every_limit_but_no_other_answer() {
    let (fixture, out) = checked(Role::Naive);
    let scores = compared(&fixture, Role::Naive).scores;
    // A test on made-up inputs has a row, but no bound.
    let bounded = scores.iter().filter(|score| score.objective != "violations");
    assert_eq!(out.matches(['≤', '≥']).count(), bounded.count(), "{out}");
    assert!(
        !out.contains("Our solution") && !out.contains("cargo learn claim"),
        "{out}"
    );
    assert!(!fixture.progress().contains("best"));
}

#[test]
fn a_pass_names_the_flag_for_the_comparisons() {
    let (fixture, _) = checked(Role::Reference);
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(out.contains("cargo learn check 02/operate --scorecard"), "{out}");
    let (_, narrow) = out.split_once("Passed narrowly").unwrap();
    assert!(narrow.contains("too close to call"), "{out}");
    for hidden in ["Scorecard", "Our solution", "naive", "earlier passes"] {
        assert!(!out.contains(hidden), "{hidden}\n{out}");
    }
    let json = |flags: &[&str]| {
        fixture
            .learn(&[&["check", "02/operate", "--format", "json"], flags].concat())
            .out
    };
    assert_eq!(json(&[]), json(&["--scorecard"]));
}

#[cfg(unix)]
#[test]
fn watch_mode_keeps_the_comparisons_behind_a_key() {
    let (fixture, _) = checked(Role::Reference);
    for (terminal_type, rows) in [("xterm-256color", 24), ("dumb", 200)] {
        let arguments = ["watch", "02/operate"];
        let mut t = crate::pty::Terminal::start(&fixture, (80, rows), &arguments, &[("TERM", terminal_type)]);
        t.until(&["✓ 02/operate", "with other answers", "q quit"]);
        assert!(
            !t.text().contains("Scorecard") && !t.text().contains("--scorecard"),
            "{}",
            t.text()
        );
        t.press_each(&[("s", "Scorecard")]);
    }
}

#[test]
fn a_pass_is_compared_with_other_answers_and_offers_the_claim() {
    let (_, out) = checked(Role::Reference);
    for part in [
        "Our solution. It passes.",
        "(naive)",
        "cargo learn claim 02/operate",
        "next: ",
    ] {
        assert!(out.contains(part), "{part}\n{out}");
    }
}

#[test]
fn a_comparison_names_the_first_limit_that_an_answer_misses() {
    let (fixture, out) = checked(Role::Reference);
    let out = out.split_whitespace().collect::<Vec<_>>().join(" ");
    let naive = compared(&fixture, Role::Naive);
    let first = &naive.scores.iter().find(|score| !score.met).unwrap().objective;
    assert!(out.contains(&format!("It fails, first on {first} ")), "{out}");
}

#[test]
fn the_best_result_is_kept() {
    let (fixture, _) = checked(Role::Reference);
    let original = compared(&fixture, Role::Reference).scores;
    let mut changed = original.clone();
    let at_most = |s: &&mut Score| s.direction == judge::report::Direction::AtMost && s.value > 0.0;
    let improved = changed.iter_mut().find(at_most).unwrap();
    (improved.value, improved.text) = (0.0, "0.00".into());
    stub(&fixture, &changed);
    let out = fixture.learn(&["check", "02/operate", "--scorecard"]).out;
    assert!(out.contains("0.00 is a new best (was "), "{out}");
    stub(&fixture, &original);
    let out = fixture.learn(&["check", "02/operate", "--scorecard"]).out;
    assert!(out.contains("your best is 0.00 (now "), "{out}");
}

#[test]
fn a_skipped_diagnosis_follows_the_scorecard() {
    let (fixture, _) = checked(Role::Naive);
    let quick = failure_with(&fixture, &json!({"diagnosis_pending": true}));
    let mut stubs = vec![Stub::IfSet("DSR_SKIP_DIAGNOSIS".into(), quick)];
    stubs.extend(failure_with(&fixture, &json!({"instead": "the cause"})));
    fixture.stub("program", &stubs);
    let out = fixture.learn(&["check", "02/operate"]).out;
    let at = |part| out.find(part).unwrap_or_else(|| panic!("{part}\n{out}"));
    assert!(at("Scorecard") < at("one setting at a time") && at("one setting at a time") < at("   the cause"));
    let json = fixture.learn(&["check", "02/operate", "--format", "json"]).out;
    assert!(
        json.contains("\"instead\": \"the cause\"") && json.contains("\"scorecard\": [\n"),
        "{json}"
    );
}

#[test]
fn an_example_is_requested_after_the_verdict_and_changes_only_its_replay_command() {
    let (fixture, _) = checked(Role::Naive);
    let example = json!({
        "title": "Order 7 was lost", "basis": "seed 1", "seed": 1, "kind": "story", "is_spoiler": false,
        "events": [{"time": "9 s", "mark": "decision", "text": "decide() → Cancel"}], "drawings": [],
    });
    let first = json!({"example_pending": true, "instead": "the cause", "replay": "--seed 2"});
    let second = json!({"example": example, "instead": "another cause", "replay": "--seed 1"});
    let mut stubs = vec![Stub::IfSet(
        "DSR_RECORD_EXAMPLE".into(),
        failure_with(&fixture, &second),
    )];
    stubs.extend(failure_with(&fixture, &first));
    fixture.stub("program", &stubs);
    let out = fixture.learn(&["check", "02/operate"]).out;
    let at = |part| out.find(part).unwrap_or_else(|| panic!("{part}\n{out}"));
    assert!(at("   the cause") < at("Order 7 was lost (seed 1)\n\n    9 s  > decide() → Cancel\n"));
    assert!(at("decide() → Cancel") < at("--seed 1"));
    assert!(!out.contains("another cause") && !out.contains("--seed 2"), "{out}");
}

#[test]
fn a_claim_needs_a_passing_answer() {
    let (fixture, _) = checked(Role::Naive);
    assert_eq!(fixture.learn(&["claim", "02/operate"]).code, 1);
    let (fixture, _) = checked(Role::Reference);
    stub(&fixture, &compared(&fixture, Role::Naive).scores);
    let result = fixture.learn(&["claim", "02/operate", "10", "20"]);
    assert_eq!(result.code, 1, "{}", result.err);
    assert!(!result.out.contains("30.0%") && !fixture.exercise("claims.toml").exists());
}

#[test]
fn a_wrong_claim_is_final_earns_its_points_and_counts_towards_calibration() {
    let (fixture, _) = checked(Role::Reference);
    let question = fixture.learn(&["claim"]).out;
    assert!(
        question.contains("For comparison, an answer called") && !question.contains("30.0%"),
        "{question}"
    );
    assert_eq!(fixture.learn(&["claim", "02/operate", "20", "10"]).code, 2);
    assert_eq!(fixture.learn(&["claim", "02", "10", "20"]).code, 2);
    assert_eq!(claim_points(&fixture), 0);

    for interval in [["10", "20"], ["25", "35"]] {
        let result = fixture.learn(&["claim", "02/operate", interval[0], interval[1]]);
        assert_eq!(result.code, 0, "{}", result.err);
        let expected = "gets 30.0%, which is above your interval of 10 to 20%";
        assert!(result.out.contains(expected), "{}", result.out);
    }
    assert_eq!(claim_points(&fixture), 3);
    let calibration = fixture.learn(&["calibration"]).out;
    assert!(
        calibration.contains("02/operate claim (result was higher)"),
        "{calibration}"
    );
    assert!(fixture.learn(&["claim"]).out.contains("No claim is due"));

    // Grading starts without the learner's progress.
    fs::remove_file(fixture.path(".learn/progress.toml")).unwrap();
    assert_eq!(claim_points(&fixture), 3);
    fixture.learn(&["export", "answers.zip"]);
    let archive = fs::read(fixture.path("answers.zip")).unwrap();
    assert!(String::from_utf8_lossy(&archive).contains(&format!("exercises/{DESIGN}/claims.toml")));
}

#[test]
fn a_three_part_claim_counts_as_committed() {
    let (fixture, _) = checked(Role::Reference);
    fs::write(
        fixture.exercise(OPERATE),
        "Claim { reverses_when: (Quantity::Leaves, 3.0) }",
    )
    .unwrap();
    assert_eq!(claim_points(&fixture), 3);
}

#[test]
fn an_old_answer_that_no_longer_compiles_keeps_its_file_and_its_points() {
    let fixture = Fixture::new();
    let answer = "pub fn claim() -> Claim { Claim { reverses_when: (Quantity::Leaves, NO_BOUND) } }\n";
    let progress = format!("schema = 1\n[steps.'{DESIGN}/operate']\ntries = 2\nsolved = '2026-03-04T05:06:07Z'\n");
    fs::write(fixture.exercise(OPERATE), answer).unwrap();
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    fs::write(fixture.path(".learn/progress.toml"), &progress).unwrap();
    fs::write(fixture.exercise("Cargo.toml"), "").unwrap();
    let error = json!({
        "reason": "compiler-message", "manifest_path": fixture.exercise("Cargo.toml"),
        "target": {"name": "x", "kind": ["lib"]},
        "message": {"level": "error", "rendered": "error: cannot find `NO_BOUND`\n", "spans": []},
    });
    fs::write(fixture.path(&format!("fake/broken-{DESIGN}")), format!("{error}\n")).unwrap();
    fixture.build_every_exercise();
    let report = || fixture.learn(&["report", "--format", "csv"]).out;
    let before = report();
    assert!(before.contains("02/operate,operate,solved"), "{before}");

    for command in [&["check", "02/operate"][..], &["check", "02", "--all"]] {
        let out = fixture.learn(command).out;
        assert!(out.contains("does not compile"), "{out}");
        assert_eq!(fs::read_to_string(fixture.exercise(OPERATE)).unwrap(), answer);
        assert_eq!(fixture.progress(), progress);
    }
    assert_eq!(report(), before);
    assert_eq!(claim_points(&fixture), 3);
}

#[test]
fn a_best_result_stored_under_a_released_test_name_is_kept() {
    let (fixture, _) = checked(Role::Reference);
    let current = fixture.progress();
    let released = current.replace("cuts_tail_latency_in_steady_state", "cuts_the_tail_of_an_ordinary_day");
    assert_ne!(released, current);
    let read = || workbook::progress::Store::new(&fixture.path(".learn")).read().unwrap();
    let expected = read();
    fs::write(fixture.path(".learn/progress.toml"), released).unwrap();
    assert_eq!(read(), expected);
}

#[test]
fn an_untouched_starter_gets_a_verdict_but_is_not_started() {
    let fixture = Fixture::with_solution();
    let tests = tests_of(&fixture, STEP);
    let (file, verdict) = crate::fixture::verdict(STEP, &tests[0], "an outage");
    let verdict = verdict.replacen('{', r#"{"is_starter":true,"#, 1);
    fixture.stub_tests(&results(&tests, &[&tests[0]]), 101, &[(&file, verdict)]);
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(
        out.contains("an outage") && out.contains("this policy acts as if"),
        "{out}"
    );
    assert_eq!(fixture.progress(), "");

    fs::write(fixture.exercise("Cargo.toml"), "").unwrap();
    let calls = fixture.calls();
    let junit = fixture
        .learn(&["check", "02/operate", "--all", "--format", "junit"])
        .out;
    assert!(junit.contains("<skipped ") && !junit.contains("<failure "), "{junit}");
    assert_eq!(fixture.calls(), calls);
}
