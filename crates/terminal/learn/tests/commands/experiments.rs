//! Tests of editing a solved step: rerunning its claim, getting the passing answer back, and the export's warning.

use crate::fixture::{DESIGN, Fixture, OPERATE, PASS, Stub, fail, save};
use crate::scorecards::{STEP, claim_points, report};
use design_schema::scorecard::CLAIM_TEST;
use serde_json::json;
use std::fs;

const PASSING: &str = "// \"passes\" \\ '''\r\nfn answer() {}\n";
const KEPT: &str = ".learn/passing/02-fan-out-search.operate.toml";
const RESTORE: &str = "cargo learn restore 02/operate";
const CHECK: [&str; 2] = ["check", "02/operate"];

fn solve(fixture: &Fixture, text: &str) -> String {
    save(fixture, OPERATE, text);
    fixture.stub_tests(PASS, 0, &[]);
    let result = fixture.learn(&CHECK);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    result.out
}

fn solved() -> Fixture {
    let fixture = Fixture::with_solution();
    solve(&fixture, PASSING);
    fixture
}

fn break_answer(fixture: &Fixture) {
    save(fixture, OPERATE, "// experiment");
    fail(fixture, STEP, 0, "too slow");
}

/// Makes the claim's test measure this percentage, whatever the step's own tests do.
fn measure(fixture: &Fixture, value: u32) {
    let mut claim = report(CLAIM_TEST, &[]);
    claim["measurement"] = json!({ "name": "n", "value": value, "unit": "%", "text": format!("{value}%") });
    let verdict = Stub::Verdict("claim.json".into(), claim.to_string());
    let stubs = vec![verdict, Stub::Print(PASS.into()), Stub::Exit(0)];
    fixture.stub("program", &[Stub::IfArgument(CLAIM_TEST.into(), stubs)]);
}

/// What follows the general list of unfinished work.
fn export_warning(fixture: &Fixture) -> String {
    let result = fixture.learn(&["export"]);
    assert_eq!(result.code, 0, "{}", result.err);
    fs::remove_file(fixture.path("my-answers.zip")).unwrap();
    result.out.split_once("\n\nwarning: ").unwrap_or_default().1.to_owned()
}

#[test]
fn the_latest_passing_answer_comes_back_and_the_experiment_is_backed_up() {
    let fixture = Fixture::with_solution();
    break_answer(&fixture);
    assert!(!fixture.learn(&CHECK).out.contains(RESTORE));
    assert!(
        fixture
            .learn(&["restore", "02/operate"])
            .err
            .contains("no passing answer is kept")
    );
    solve(&fixture, "// earlier");
    assert!(!solve(&fixture, PASSING).contains(RESTORE));
    for name in ["02/operate", &format!("exercises/{DESIGN}/{OPERATE}")] {
        break_answer(&fixture);
        assert!(fixture.learn(&CHECK).out.contains(RESTORE));
        let out = fixture.learn(&["restore", name]).out;
        assert!(out.contains("kept/step4_operate.1.rs"), "{out}");
        assert_eq!(fixture.read(OPERATE), PASSING);
        assert_eq!(fixture.read("kept/step4_operate.1.rs"), "// experiment");
    }
    // The same text now fails for another reason, so restoring it wouldn't help.
    assert!(!fixture.learn(&CHECK).out.contains(RESTORE));
}

#[test]
fn a_compile_error_names_the_solved_step_that_it_is_in() {
    let fixture = Fixture::with_solution();
    save(&fixture, OPERATE, PASSING);
    save(&fixture, "Cargo.toml", "");
    fixture.stub_tests(PASS, 0, &[]);
    fixture.build_every_exercise();
    fixture.learn(&["check", "02/operate", "--all"]);
    save(&fixture, OPERATE, "fn (");
    let span = json!({"file_name": format!("exercises/{DESIGN}/{OPERATE}"), "line_start": 1, "is_primary": true});
    let error = json!({
        "reason": "compiler-message", "manifest_path": fixture.exercise("Cargo.toml"),
        "target": {"name": "x", "kind": ["lib"]},
        "message": {"level": "error", "rendered": "error: unclosed delimiter\n", "spans": [span]},
    });
    fs::write(fixture.path(&format!("fake/broken-{DESIGN}")), format!("{error}\n")).unwrap();
    for command in [&CHECK[..], &["check", "02/attack"], &["check", "02", "--all"]] {
        let out = fixture.learn(command).out;
        assert_eq!(out.matches(RESTORE).count(), 1, "{out}");
    }
}

#[test]
fn a_save_during_a_check_is_not_taken_for_the_passing_answer() {
    for (program, kept) in [("cargo", PASSING), ("program", "// compiled")] {
        let fixture = solved();
        fixture.stub(
            program,
            &[Stub::Write(fixture.exercise(OPERATE), "// half typed".into())],
        );
        solve(&fixture, "// compiled");
        assert!(export_warning(&fixture).contains("edited since it passed"));
        fixture.learn(&["restore", "02/operate"]);
        assert_eq!(fixture.read(OPERATE), kept);
    }
}

#[test]
fn a_bad_record_blocks_neither_a_verdict_nor_an_export() {
    let fixture = solved();
    let oversized = format!("schema = 1\ntext = '{}'", "x".repeat(1_000_000));
    for damage in [&b"\xff"[..], b"schema = 1\ntext = 3", oversized.as_bytes()] {
        fs::write(fixture.path(KEPT), damage).unwrap();
        assert_eq!(export_warning(&fixture), "");
        solve(&fixture, PASSING);
        assert!(fs::read_to_string(fixture.path(KEPT)).unwrap().contains("fn answer"));
    }
    assert!(solve(&fixture, &oversized).contains("could not be kept: it is larger than 1 MB"));
    assert_eq!(export_warning(&fixture), "");

    fs::write(fixture.path(KEPT), "schema = 2").unwrap();
    solve(&fixture, PASSING);
    assert_eq!(fs::read_to_string(fixture.path(KEPT)).unwrap(), "schema = 2");
    fs::remove_file(fixture.path(KEPT)).unwrap();
    fs::create_dir(fixture.path(KEPT)).unwrap();
    assert!(solve(&fixture, PASSING).contains("could not be kept"));
}

#[test]
fn an_export_warns_about_a_solved_step_until_its_passing_answer_is_back() {
    // An earlier release kept no text.
    for is_kept in [true, false] {
        let fixture = solved();
        if !is_kept {
            fs::remove_file(fixture.path(KEPT)).unwrap();
        }
        assert_eq!(export_warning(&fixture), "");
        break_answer(&fixture);
        for problem in [
            "02/operate has been edited since it passed",
            "02/operate was solved, but",
        ] {
            let warning = export_warning(&fixture);
            assert!(
                warning.starts_with(problem) && warning.contains("cargo learn check 02/operate"),
                "{warning}"
            );
            assert_eq!(warning.contains(RESTORE), is_kept, "{warning}");
            fixture.learn(&CHECK);
        }
        fixture.learn(&["restore", "02/operate"]);
        assert_eq!(export_warning(&fixture).is_empty(), is_kept);
    }
}

#[test]
fn a_rerun_is_shown_beside_the_committed_result_and_changes_nothing() {
    let (fixture, rerun) = (solved(), ["claim", "02/operate", "--rerun"]);
    measure(&fixture, 31);
    let early = fixture.learn(&rerun);
    assert!(early.code == 1 && !early.out.contains("31%"), "{}", early.out);
    let out = fixture.learn(&["claim", "02/operate", "10", "20"]).out;
    assert!(out.contains("cargo learn claim 02/operate --rerun"), "{out}");
    let (claims, calibration) = (fixture.read("claims.toml"), fixture.learn(&["calibration"]).out);

    measure(&fixture, 12);
    let results = "  Committed answer   31%\n  Current code       12%\n";
    let passing = fixture.learn(&["claim", "--rerun"]);
    break_answer(&fixture);
    let failing = fixture.learn(&rerun);
    for (result, code, says) in [(&passing, 0, "still passes the step"), (&failing, 1, "fails the step")] {
        assert!(
            result.out.contains(results) && result.out.contains(says),
            "{}",
            result.out
        );
        assert_eq!((result.code, result.out.contains(RESTORE)), (code, code == 1));
    }
    assert_eq!(fixture.learn(&["claim", "02/operate", "1", "2", "--rerun"]).code, 2);
    assert_eq!(fixture.read("claims.toml"), claims);
    assert_eq!(fixture.learn(&["calibration"]).out, calibration);
    assert_eq!(claim_points(&fixture), 3);
}

#[test]
fn a_claim_does_not_invite_an_edit_that_could_lose_the_only_passing_answer() {
    // An earlier release kept no text.
    let fixture = solved();
    fs::remove_file(fixture.path(KEPT)).unwrap();
    measure(&fixture, 31);
    let out = fixture.learn(&["claim", "02/operate", "10", "20"]).out;
    assert!(out.contains("--rerun") && !out.contains("Before you edit"), "{out}");
    break_answer(&fixture);
    fixture.learn(&["restore", "02/operate"]);
    assert_eq!(fixture.read(OPERATE), PASSING);

    fs::remove_file(fixture.path(KEPT)).unwrap();
    let out = fixture.learn(&["claim", "02/operate"]).out;
    assert!(out.contains("Before you edit, check the step"), "{out}");
}

#[cfg(unix)]
#[test]
fn the_screen_reruns_a_claim_and_says_how_to_undo_a_failing_edit() {
    let fixture = solved();
    measure(&fixture, 31);
    let mut t = crate::screen::watch(&fixture, &["watch", "02/operate"]);
    t.until(&["c claim"]);
    t.press_each(&[
        ("c", "LOW HIGH"),
        ("10 20", "10 20_"),
        ("\r", "edit your answer and press c."),
    ]);
    measure(&fixture, 12);
    fail(&fixture, STEP, 0, "too slow");
    save(&fixture, OPERATE, "// experiment");
    t.until(&["too slow", RESTORE, "c rerun claim"]);
    t.press("c");
    t.until(&["Committed answer   31%", "Current code       12%", "fails the step"]);
    t.press("q");
    t.wait_for_exit();
    t.until(&[RESTORE]);
}
