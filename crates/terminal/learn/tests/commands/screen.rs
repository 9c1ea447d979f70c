//! Tests of watch mode's screen, on a pseudoterminal.

use crate::fixture::{DESIGN, Fixture, OPERATE, Original, PASS, fail, results, save, tests_of};
use crate::pty::Terminal;
use judge::verdict::TestId;
use rustix::process::{Signal, WaitOptions, waitpid};
use std::fs;

const UNANSWERED: &str = "0 of 6 questions answered";
const PAGE_DOWN: &str = "\x1b[6~";

pub(crate) fn watch(fixture: &Fixture, arguments: &[&str]) -> Terminal {
    Terminal::start(fixture, (100, 35), arguments, &[])
}

#[test]
fn an_autosaved_draft_waits_for_a_key_and_so_does_a_pass() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    fixture.stub_truths(42.5);
    let mut t = watch(&fixture, &[]);
    t.until(&[UNANSWERED, "README.md", "] 0/", "q quit"]);
    let draft = fixture.answer("[10, 20]");
    t.until(&["not committed: 6 of 6", "[10, 20]", "c commit"]);
    // Neither Enter nor a command typed into the wrong window commits.
    for key in ["\r", "a", "yarn test\r"] {
        t.press_each(&[("c", "for good?"), (key, "Nothing was committed")]);
    }
    // Nor does a line that ends in "policy".
    t.press_each(&[
        ("c", "Enter: _"),
        ("y", "Enter: y_"),
        ("\r\x7f", "Enter: _"),
        ("\x1b", "c commit"),
    ]);
    assert_eq!((fixture.sheet(), fixture.calls()), (draft.clone(), 0));

    // A save withdraws the question, so Enter cannot commit intervals that were not on the screen.
    t.type_confirmation();
    let revised = draft.replace("[10, 20]", "[10, 30]");
    save(&fixture, "worksheet.toml", &revised);
    t.press("\r");
    t.until(&["[10, 30]", "c commit"]);
    assert_eq!(fixture.sheet(), revised);

    t.commit();
    t.until(&[
        "✓ 02/predict",
        "42.5",
        "above",
        "cargo learn debrief 02",
        "] 1/",
        "n next",
    ]);
    assert_eq!(fixture.sheet().matches("first = [10, 30]").count(), 6);
    t.press("n");
    t.until(&["○ 02/calculate", "step 2 of 5", "n skip"]);
    t.press("n");
    t.until(&["○ 02/choose", "Skipped 02/calculate."]);
    t.press("q");
    assert_eq!((t.wait_for_exit(), fixture.calls()), (0, 1));
    assert!(fixture.learn(&["next"]).out.contains("02/choose"), "it resumes there");
}

#[test]
fn the_simulated_values_are_kept_while_the_step_passes() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    fixture.stub_truths(42.5);
    fixture.answer("[10, 20]");
    let mut t = watch(&fixture, &[]);
    t.until(&["c commit"]);
    t.commit();
    t.until(&["42.5"]);
    t.press("\r");
    t.wait_for("second check", |_| fixture.calls() == 2);
    // `v` waits for the check to end.
    t.press("v");
    t.until(&["42.5", "no solution to show"]);
    assert_eq!((fixture.calls(), fixture.simulator_builds()), (2, 1));
}

#[test]
fn n_does_not_wait_for_the_simulator_to_build() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    fixture.hang_builds_of("lab-runner");
    fixture.answer("[10, 20]");
    let mut t = watch(&fixture, &[]);
    t.until(&["c commit"]);
    t.commit();
    t.until(&["getting the simulated values", "n next"]);
    t.press("n");
    t.until(&["○ 02/calculate"]);
    t.press("q");
    assert!(!t.output().contains("interrupted"));
}

#[test]
fn with_a_keyboard_but_no_screen_a_commit_needs_confirmation() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    fixture.stub_truths(42.5);
    let draft = fixture.answer("[10, 20]");
    let mut t = Terminal::start(&fixture, (120, 200), &["watch"], &[("TERM", "dumb")]);
    t.until(&["press c"]);
    t.press_each(&[
        ("cargo test\r", "Pasted text is ignored"),
        ("c", "for good?"),
        ("c", "Enter:\nNothing was committed."),
    ]);
    assert_eq!(fixture.sheet(), draft);

    t.type_confirmation();
    let revised = draft.replace("[10, 20]", "[10, 30]");
    save(&fixture, "worksheet.toml", &revised);
    t.until(&["Nothing was committed, because", "[10, 30]"]);
    assert_eq!(fixture.sheet(), revised);

    t.commit();
    t.until(&["✓ 02/predict", "next: 02/calculate"]);
    assert_eq!(fixture.sheet().matches("first = [10, 30]").count(), 6);
}

#[test]
fn a_resize_reflows_the_verdict_and_keeps_the_headline() {
    let fixture = Fixture::new();
    let observed: Vec<String> = (1..=12).map(|n| format!("observation {n}.")).collect();
    fail(&fixture, "step4_operate", 0, &observed.join("\n"));
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&[
        "what happened instead   every leaf was slow",
        "observation 1.",
        "q quit",
    ]);

    t.resize(60, 15);
    t.wait_for("small screen", |t| {
        t.rows()[13].contains('↓') && t.rows()[14].ends_with("q quit") && !t.text().contains("every leaf was slow")
    });
    t.press(PAGE_DOWN);
    t.until(&["  what happened instead\n    every leaf was slow", "↑"]);
    t.wait_for("headline", |t| t.rows()[0].starts_with("✗ 02/operate"));

    t.resize(100, 35);
    t.wait_for("large screen", |t| t.rows()[34].ends_with("q quit"));
    t.until(&["observation 1.", "what happened instead   every leaf was slow"]);
    t.press("q");
    assert_eq!(t.wait_for_exit(), 0);
    t.until(&["✗ 02/operate", "cargo learn replay", "Your progress is saved"]);
}

#[test]
fn compiler_and_cargo_errors_appear_in_the_body_until_the_next_save() {
    let fixture = Fixture::new();
    fs::write(fixture.path("fake/compile-error"), "").unwrap();
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["does not compile", "q quit"]);
    t.wait_for("compiler error", |t| t.rows()[2] == "error[E0425]: no such name");

    fs::rename(fixture.path("fake/compile-error"), fixture.path("fake/no-package")).unwrap();
    t.press("\r");
    t.until(&["cannot be checked", "error: no such package", "To reproduce"]);

    fs::remove_file(fixture.path("fake/no-package")).unwrap();
    fail(&fixture, "step4_operate", 0, "too slow");
    save(&fixture, OPERATE, "// fixed");
    t.wait_for("verdict alone", |t| {
        t.text().contains("too slow") && !t.text().contains("error")
    });
}

#[test]
fn hints_start_at_the_failing_function_and_returning_to_them_reveals_no_more() {
    let fixture = Fixture::new();
    fail(&fixture, "step2_calculate", 3, "too many workers");
    let mut t = watch(&fixture, &["watch", "02/calculate"]);
    t.until(&["too many workers"]);
    t.press("h");
    t.until(&["✗ 02/calculate", "hint 2 of 3", "Start with `busy_slots`", "1. Skipped"]);
    t.press("l");
    t.until(&["→ 02/calculate", "2 hints"]);
    t.press("h");
    t.until(&["hint 2 of 3"]);
    t.press_each(&[("h", "y show it"), ("y", "hint 3 of 3")]);
    t.until(&["hint 3 of 3", "3. busy_slots: "]);
    // The notice is at the bottom, so every hint has been drawn before it.
    t.press("x");
    t.until(&["hint 3 of 3", "That key does nothing here"]);
    assert!(!t.text().contains("leaf_share: "), "{}", t.text());
    t.press("\x1b");
    t.until(&["too many workers"]);
}

#[test]
fn a_pass_offers_the_solution_and_the_claim() {
    let fixture = Fixture::with_solution();
    fail(&fixture, "step4_operate", 0, "too slow");
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["too slow"]);
    t.press("v");
    t.until(&["The solution opens once this step passes."]);
    fixture.stub_tests(PASS, 0, &[]);
    save(&fixture, OPERATE, "// solved");
    t.until(&["✓ 02/operate", "v solution", "c claim"]);
    t.press("v");
    t.until(&["✓ 02/operate", "reference solution"]);
    t.press_each(&[("c", "LOW HIGH"), ("40", "40_")]);
    t.press("\r");
    t.until(&["Commit a 90% interval", "Type two numbers"]);
    let measured = serde_json::json!({
        "design": DESIGN, "step": "step4_operate", "test": "claim", "passed": true, "kind": "pass", "belief": null,
        "observed": "", "assumes": "", "instead": "", "ask": "", "replay": "",
        "measurement": {"name": "p99", "value": 61.0, "unit": "ms", "text": "61 ms"},
    });
    fixture.stub_tests(PASS, 0, &[("claim.json", measured.to_string())]);
    t.press_each(&[("x 80", "40x 80_")]);
    t.press("\r");
    t.until(&["error: nothing was committed"]);
    t.press_each(&[
        ("c", "LOW HIGH"),
        ("60ms 0.59", "0.59_"),
        ("\x7f", "0.5_"),
        ("s", "0.5s_"),
    ]);
    t.press("\r");
    t.until(&["Your answer gets 61 ms, which is inside your interval of 60 to 500"]);
}

#[test]
fn q_cancels_a_claim_that_is_waiting_for_a_build() {
    let fixture = Fixture::new();
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["✓ 02/operate", "c claim"]);
    fixture.hang_builds_of("step4_operate");
    t.press_each(&[("c", "LOW HIGH"), ("40 80", "40 80_")]);
    t.press("\r");
    t.until(&["measuring your answer"]);
    t.press("q");
    assert_eq!(t.wait_for_exit(), 0);
    assert!(!fixture.exercise("claims.toml").exists());
}

#[test]
fn keys_work_during_a_slow_check_and_q_cancels_it() {
    let fixture = Fixture::new();
    fixture.hang_builds_of("--test");
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&["compiling and checking"]);
    t.press("h\x1b");
    t.wait_for("hint", |_| fixture.progress().contains("hints = 1"));
    t.press("?");
    t.until(&["compiling and checking", "go back to the verdict"]);
    t.press("q");
    assert_eq!(t.wait_for_exit(), 0);
}

#[test]
fn the_terminal_is_restored_however_watch_mode_ends() {
    let fixture = Fixture::new();
    for (signal, code) in [(None, 0), (Some(Signal::INT), 0), (Some(Signal::TERM), -1)] {
        let mut t = watch(&fixture, &[]);
        t.until(&[UNANSWERED]);
        assert_eq!(t.shell_modes(), [false; 5]);
        match signal {
            Some(signal) => t.signal(signal),
            None => t.press("q"),
        }
        assert_eq!((t.wait_for_exit(), t.shell_modes()), (code, [true; 5]), "{signal:?}");
    }
    let mut t = Terminal::start(
        &fixture,
        (200, 35),
        &[],
        &[("TMPDIR", fixture.path("none").to_str().unwrap())],
    );
    assert_eq!((t.wait_for_exit(), t.shell_modes()), (2, [true; 5]));
    t.until(&["error: cannot create a temporary file"]);
}

#[test]
fn the_screen_returns_after_ctrl_z_and_fg() {
    let fixture = Fixture::new();
    let mut t = watch(&fixture, &[]);
    t.until(&[UNANSWERED]);
    t.signal(Signal::TSTP);
    assert!(
        waitpid(Some(t.pid()), WaitOptions::UNTRACED)
            .unwrap()
            .unwrap()
            .1
            .stopped()
    );
    t.wait_for("shell", |t| t.shell_modes() == [true; 5]);
    t.signal(Signal::CONT);
    t.until(&[UNANSWERED, "q quit"]);
    assert_eq!(t.shell_modes(), [false; 5]);
    t.press("h");
    t.until(&["hint 1 of 3"]);
}

#[test]
fn the_page_url_can_be_followed_in_a_narrow_window() {
    let fixture = Fixture::new();
    let mut t = Terminal::start(&fixture, (60, 15), &[], &[]);
    t.until(&[UNANSWERED]);
    t.press("o");
    t.until(&["http://"]);
    t.press("q");
    let output = t.output();
    assert!(
        output.contains(&format!("/designs/{DESIGN}/exercise.html\x1b\\")),
        "{output:?}"
    );
}

#[test]
fn the_first_miss_fits_in_a_small_window() {
    let fixture = Fixture::new();
    let draft = fixture.answer("[10, 20]");
    let questions = &Original::of(DESIGN).manifest.questions;
    let place = TestId { step: "step1_predict".into(), test: tests_of(&fixture, "step1_predict").remove(0) };
    let committed = draft.replace("first = []", "first = [10, 20]");
    let miss = judge::predict::from_text(DESIGN, &place, &committed, questions, &Default::default(), |_| {
        vec![1.0; 6]
    });
    let verdicts = [("miss.json", serde_json::to_string(&miss).unwrap())];
    fixture.stub_tests(
        &results(std::slice::from_ref(&place.test), &[&place.test]),
        101,
        &verdicts,
    );

    let mut t = Terminal::start(&fixture, (80, 24), &[], &[]);
    t.until(&["c commit", "no reason given"]);
    t.commit();
    t.until(&["reload the worksheet, and explain each miss"]);
    let unspaced = |text: &str| text.replace(char::is_whitespace, "");
    t.wait_for("every option", |t| {
        let options = &questions[0].question.mechanisms;
        options
            .iter()
            .all(|option| unspaced(&t.text()).contains(&unspaced(&option.text)))
    });
    assert!(!t.text().contains("what happened instead"), "{}", t.text());
    t.press_each(&[("G", "saved as `first`")]);
    assert!(!t.text().contains("no reason given"), "{}", t.text());
}
