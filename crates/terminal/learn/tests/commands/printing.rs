//! Tests of showing an answer's own text: what it prints, and its panic message.

use crate::fixture::{Fixture, Stub, fail, results, save, tests_of, verdict};
#[cfg(unix)]
use crate::fixture::{OPERATE, PASS};
#[cfg(unix)]
use crate::pty::Terminal;
#[cfg(unix)]
use crate::screen::watch;

/// Makes the answer follow `stubs` in any test of `step` that is rerun for its output. They are given the test's name.
fn printing_in(step: &str, stubs: impl Fn(&str) -> Vec<Stub>) -> Fixture {
    let fixture = Fixture::new();
    save(&fixture, &format!("src/{step}.rs"), "dbg!(seen);");
    let alone = |test: String| {
        let mut all = vec![Stub::Print(format!("test {test} ... "))];
        all.extend(stubs(&test));
        all.extend([Stub::Print("ok\n\ntest result: ok".into()), Stub::Exit(0)]);
        Stub::IfArgument(test, all)
    };
    let tests = tests_of(&fixture, step).into_iter().map(alone).collect();
    fixture.stub("program", &[Stub::IfArgument("--test-threads=1".into(), tests)]);
    fixture
}

fn printing(stubs: impl Fn(&str) -> Vec<Stub>) -> Fixture {
    printing_in("step4_operate", stubs)
}

/// Makes the answer print a line in `test` only.
fn printing_only_in(test: &str) -> Fixture {
    printing(|name| Vec::from_iter((name == test).then(|| Stub::Print("delay = 12\n".into()))))
}

#[test]
fn check_shows_the_start_of_the_failing_tests_output_as_plain_text() {
    let fixture = printing(|test| {
        vec![
            Stub::Print(format!("{test}\n")),
            Stub::Warn("\x1b[2Jdbg\n".into()),
            Stub::Print("0".repeat(500) + "\n"),
            Stub::PrintForever("y\n".into()),
        ]
    });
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

#[cfg(unix)]
#[test]
fn the_screen_shows_any_tests_output_until_the_answer_stops_printing() {
    let test = &tests_of(&Fixture::new(), "step4_operate")[2];
    let fixture = printing_only_in(test);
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

#[cfg(unix)]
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

#[cfg(unix)]
#[test]
fn the_verdict_does_not_wait_for_the_output() {
    // The rerun can only print once the test has seen the verdict.
    let folder = tempfile::tempdir().unwrap();
    let seen = folder.path().join("seen");
    let fixture = printing(|_| vec![Stub::WaitFor(seen.clone()), Stub::Print("delay = 12\n".into())]);
    fail(&fixture, "step4_operate", 0, "too slow");
    for (command, terminal_type) in [("watch", "xterm-256color"), ("watch", "dumb"), ("check", "dumb")] {
        let mut t = Terminal::start(
            &fixture,
            (100, 60),
            &[command, "02/operate"],
            &[("TERM", terminal_type)],
        );
        t.until(&["too slow"]);
        std::fs::write(&seen, "yes").unwrap();
        t.until(&["too slow", "│ delay = 12"]);
        std::fs::remove_file(&seen).unwrap();
    }
}

#[cfg(unix)]
#[test]
fn line_mode_checks_a_save_that_interrupts_the_search_for_output() {
    let fixture = printing(|_| vec![Stub::Hang]);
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
    let fixture = printing_only_in(test);
    for failing in [0, 1] {
        fail(&fixture, "step4_operate", failing, "too slow");
        let out = fixture.learn(&["check", "02/operate"]).out;
        assert_eq!(out.contains("delay = 12"), failing == 0, "{out}");
    }
}

#[cfg(unix)]
#[test]
fn a_short_panel_keeps_the_diagnosis_in_view() {
    let fixture = printing(|_| vec![Stub::PrintForever("BlockWrites,\n".into())]);
    fail(&fixture, "step4_operate", 0, "too slow");
    let mut t = Terminal::start(&fixture, (120, 13), &["watch", "02/operate"], &[]);
    t.until(&["observed                too slow", "ask yourself", "│ BlockWrites,"]);
}

#[test]
fn a_calculate_step_shows_the_failing_case_or_else_says_that_it_does_not() {
    let in_case =
        |case: &str, text: &str| Stub::IfEquals("DSR_MARK_CASE".into(), case.into(), vec![Stub::Print(text.into())]);
    let fixture = printing_in("step2_calculate", |_| {
        vec![
            Stub::Print("write_rate = 100\n".repeat(5_000)),
            in_case("500 writes/s", "\x1ewrite_rate = 500\n\x1e"),
            in_case("silent", "\x1e\x1e"),
        ]
    });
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

#[test]
fn a_test_file_that_prints_does_not_cause_a_rerun() {
    // Any rerun would show this.
    let fixture = printing(|_| vec![Stub::Print("delay = 12\n".into())]);
    save(&fixture, "src/step4_operate.rs", "// silent");
    fail(&fixture, "step4_operate", 0, "too slow");
    for (file, is_rerun) in [("tests/optional.rs", false), ("src/helper.rs", true)] {
        save(&fixture, file, "println!();");
        let out = fixture.learn(&["check", "02/operate"]).out;
        assert_eq!(out.contains("delay = 12"), is_rerun, "{file}: {out}");
    }
}
