//! Tests of showing an answer's own text: what it prints, and its panic message.

use crate::fixture::{Fixture, OPERATE, results, tests_of, verdict};
use crate::pty::Terminal;
use crate::screen::{PASS, fail, save, watch};
use std::fs;

/// Makes the answer run `script` in any test that is run alone. `$1` is the test's name.
fn printing(script: &str) -> Fixture {
    let fixture = Fixture::new();
    save(&fixture, OPERATE, "dbg!(seen);");
    let usual = fs::read_to_string(fixture.path("fake/program")).unwrap();
    let alone = format!("printf 'test %s ... ' $1; {script}; printf 'ok\\n\\ntest result: ok'; exit");
    fixture.script(
        "fake/program",
        &format!("#!/bin/sh\nif [ $2 = --exact ]; then {alone}; fi\n{usual}"),
    );
    fixture
}

#[test]
fn check_shows_the_start_of_the_failing_tests_output_as_plain_text() {
    let fixture = printing(r"echo $1; printf '\033[2Jdbg\n' >&2; printf '%0500d\n' 0; exec yes");
    fail(&fixture, "step4_operate", 1, "your code panicked: \x1b[2J");
    let test = &tests_of(&fixture, "step4_operate")[1];
    let expected = format!(
        "  In {test}, your code printed:\n  │ {test}\n  │ ⟨U+001B⟩[2Jdbg\n  │ {}…\n{}  \
         The first calls may use made-up inputs, before the simulation starts.\n  \
         To see all of it, run: cargo test -p fan-out-search --test step4_operate {test} -- --exact --nocapture\n",
        "0".repeat(200),
        "  │ y\n".repeat(5)
    );
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(out.contains(&expected) && !out.contains('\x1b'), "{out}");
}

#[test]
fn the_screen_shows_any_tests_output_until_the_answer_stops_printing() {
    let test = &tests_of(&Fixture::new(), "step4_operate")[2];
    let fixture = printing(&format!("[ $1 = {test} ] && echo 'delay = 12'"));
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = watch(&fixture, &["watch", "02/operate"]);
    t.until(&[
        "✓ 02/operate",
        &format!("In {test}, your code printed:\n  │ delay = 12\n"),
    ]);
    save(&fixture, OPERATE, "// dbg!(seen);");
    t.wait_for("verdict alone", |t| {
        t.text().contains('✓') && !t.text().contains("delay = 12")
    });
}

#[test]
fn wide_characters_wrap_instead_of_being_cut_off() {
    let fixture = Fixture::new();
    fail(
        &fixture,
        "step4_operate",
        0,
        &format!("your code panicked: {}", "語".repeat(50)),
    );
    let mut t = Terminal::start(&fixture, (80, 24), &["watch", "02/operate"], &[]);
    t.wait_for("whole message", |t| t.text().matches('語').count() == 50);
}

#[test]
fn the_verdict_does_not_wait_for_the_output() {
    // The rerun can only print once the test has seen the verdict.
    let fixture = printing(r#"until [ -f "$FAKE/seen" ]; do sleep 0.05; done; echo 'delay = 12'"#);
    fail(&fixture, "step4_operate", 0, "too slow");
    for (command, terminal_type) in [("watch", "xterm-256color"), ("watch", "dumb"), ("check", "dumb")] {
        let mut t = Terminal::start(
            &fixture,
            (100, 60),
            &[command, "02/operate"],
            &[("TERM", terminal_type)],
        );
        t.until(&["too slow"]);
        fs::write(fixture.path("fake/seen"), "").unwrap();
        t.until(&["too slow", "│ delay = 12"]);
        fs::remove_file(fixture.path("fake/seen")).unwrap();
    }
}

#[test]
fn line_mode_checks_a_save_that_interrupts_the_search_for_output() {
    let fixture = printing("exec sleep 60");
    fixture.stub_tests(PASS, 0, &[]);
    let mut t = Terminal::start(&fixture, (100, 200), &["watch", "02/operate"], &[("TERM", "dumb")]);
    t.until(&["✓ 02/operate"]);
    fail(&fixture, "step4_operate", 0, "too slow");
    save(&fixture, OPERATE, "// broken");
    t.until(&["too slow"]);
}

#[test]
fn a_passing_tests_output_is_not_shown_with_a_failure() {
    let test = &tests_of(&Fixture::new(), "step4_operate")[0];
    let fixture = printing(&format!("[ $1 = {test} ] && echo 'delay = 12'"));
    for failing in [0, 1] {
        fail(&fixture, "step4_operate", failing, "too slow");
        let out = fixture.learn(&["check", "02/operate"]).out;
        assert_eq!(out.contains("delay = 12"), failing == 0, "{out}");
    }
}

#[test]
fn a_short_panel_keeps_the_diagnosis_in_view() {
    let fixture = printing("exec yes 'BlockWrites,'");
    fail(&fixture, "step4_operate", 0, "too slow");
    let mut t = Terminal::start(&fixture, (120, 13), &["watch", "02/operate"], &[]);
    t.until(&["observed                too slow", "ask yourself", "│ BlockWrites,"]);
}

#[test]
fn a_calculate_step_shows_the_failing_case_or_else_says_that_it_does_not() {
    let fixture = printing(
        r#"yes 'write_rate = 100' | head -n 5000; [ "$DSR_MARK_CASE" = '500 writes/s' ] && printf '\036write_rate = 500\n\036'
        [ "$DSR_MARK_CASE" = silent ] && printf '\036\036'"#,
    );
    save(&fixture, "src/step2_calculate.rs", "dbg!(write_rate);");
    let tests = tests_of(&fixture, "step2_calculate");
    for (case, expected) in [
        (
            "500 writes/s",
            "In the failing case (500 writes/s), your code printed:\n  │ write_rate = 500\n".to_owned(),
        ),
        (
            "silent",
            format!(
                "In other cases of {}, your code printed:\n  │ write_rate = 100\n",
                tests[0]
            ),
        ),
    ] {
        let (name, text) = verdict("step2_calculate", &tests[0], "too small");
        let text = text.replacen('{', &format!("{{\"failed_part\":{case:?},"), 1);
        fixture.stub_tests(&results(&tests, &[&tests[0]]), 101, &[(&name, text)]);
        let out = fixture.learn(&["check", "02/calculate"]).out;
        assert!(out.contains(&expected), "{out}");
    }
}
