//! Tests of what single commands print on a terminal, and of plain `cargo learn` without one.

use crate::fixture::{DESIGN, Fixture, offered, results, tests_of, verdict};
use crate::pty::Terminal;
use std::fs;

#[test]
fn a_narrow_terminal_breaks_lines_between_words_and_colour_can_be_off() {
    let fixture = Fixture::new();
    let mut t = Terminal::start(&fixture, (60, 40), &["next"], &[("NO_COLOR", "1")]);
    let task = t.output();
    assert!(
        task.contains("commit cargo learn") && task.contains("\x1b]8;;file://"),
        "{task:?}"
    );
    assert!(!task.contains("\x1b["), "{task:?}");
    assert!(lines(&task).iter().all(|l| l.chars().count() <= 60), "{task:?}");
    assert_eq!(t.wait_for_exit(), 0);
}

/// The visible lines, without hyperlink escape sequences.
fn lines(text: &str) -> Vec<String> {
    let shown = |l: &str| -> String {
        l.split("\x1b]8;;")
            .map(|p| p.split_once("\x1b\\").map_or(p, |(_, shown)| shown))
            .collect::<String>()
            .trim_end()
            .to_owned()
    };
    text.lines().map(shown).collect()
}

#[test]
fn a_narrow_terminal_has_no_line_that_is_too_long_for_it() {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, "step4_operate");
    let solved = "2026-01-02T03:04:05Z";
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    let record = format!("schema = 1\n\n[steps.\"{DESIGN}/operate\"]\ntries = 12\nhints = 3\nsolved = \"{solved}\"\n");
    fs::write(fixture.path(".learn/progress.toml"), record).unwrap();
    let shows = |columns: u16, arguments: &[&str]| {
        lines(&Terminal::start(&fixture, (columns, 40), arguments, &[("NO_COLOR", "1")]).output())
    };
    let (name, text) = verdict(
        "step4_operate",
        &tests[1],
        "in a storm 38 % more requests, and 7 ms longer",
    );
    fixture.stub_tests(&results(&tests, &[&tests[1]]), 101, &[(&name, text)]);
    for arguments in [
        &["list"][..],
        &["check"],
        &["check", "02/operate"],
        &["hint", "02/operate"],
        &["worksheet", "02"],
        &["lab", "02", "--parameters"],
        &["lab", "02", "nope=1"],
        &["check", "77"],
        &["report"],
        &["reset", "02/operate"],
        &["calibration"],
        &["check", "--help"],
    ] {
        for columns in [60, 80] {
            let shown = shows(columns, arguments);
            assert!(shown.len() > 1 || shown[0].contains("nothing"), "{shown:?}");
            // Paths are never wrapped.
            for line in shown.iter().filter(|l| l.trim().contains(' ')) {
                assert!(
                    line.chars().count() <= usize::from(columns),
                    "{arguments:?} at {columns}: {line:?}"
                );
            }
        }
    }
    let verdict = shows(60, &["check", "02/operate"]);
    assert!(verdict.contains(&"  what happened instead".to_owned()), "{verdict:#?}");
    let verdict = shows(80, &["check", "02/operate"]);
    assert!(
        verdict.contains(&"  what happened instead   every leaf was slow".to_owned()),
        "{verdict:#?}"
    );
    // The list of `todo!`s also fits in 60 columns.
    let unwritten = "todo!(\"step 4: decide whether to hedge this request\")";
    fs::write(fixture.exercise("src/step4_operate.rs"), unwritten).unwrap();
    let todo = format!(
        "{}\n---- {} stdout ----\n\nthread 'x' (1) panicked at exercises/{DESIGN}/src/step4_operate.rs:9:9:\nnot yet implemented: step 4\n",
        results(&tests, &tests.iter().collect::<Vec<_>>()),
        tests[0]
    );
    fixture.stub_tests(&todo, 101, &[]);
    let waits = shows(60, &["check", "02/operate"]);
    assert!(waits.iter().any(|l| l.contains("not written yet")), "{waits:#?}");
    assert!(waits.iter().all(|l| l.chars().count() <= 60), "{waits:#?}");
}

#[test]
fn the_list_expands_only_the_current_design_on_a_terminal() {
    let fixture = Fixture::new();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    assert_eq!(fixture.learn(&["check", "02/calculate"]).code, 0);
    let list = |arguments: &[&str]| Terminal::start(&fixture, (100, 35), arguments, &[("NO_COLOR", "1")]).output();
    let total: usize = offered().map(|design| design.steps.len()).sum();
    let overview = list(&["list"]);
    for part in ["1/5", "→ 02/predict", "· 04  ", &format!("1 of {total} steps solved")] {
        assert!(overview.contains(part), "{part}: {overview}");
    }
    assert!(!overview.contains("04/predict"), "{overview}");
    let one = list(&["list", "04"]);
    assert!(one.contains("04/predict") && !one.contains("02/"), "{one}");
    // Scripts still get every step.
    assert_eq!(fixture.learn(&["list"]).out.lines().count(), offered().count() + total);
    let json = fixture.learn(&["list", "04", "--format", "json"]).out;
    assert!(json.contains("04/predict") && !json.contains("02/"), "{json}");
}

#[test]
fn the_list_explains_the_labels_that_it_shows() {
    let fixture = Fixture::new();
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    let solved = "solved = '2026-01-02T03:04:05Z'\nsolved_without_claim = true";
    let record = format!("schema = 1\n[steps.'{DESIGN}/operate']\n{solved}\n");
    fs::write(fixture.path(".learn/progress.toml"), record).unwrap();
    let list = |arguments: &[&str]| Terminal::start(&fixture, (100, 35), arguments, &[("NO_COLOR", "1")]).output();
    for (arguments, has_claim) in [(&["list"][..], true), (&["list", "02"], true), (&["list", "04"], false)] {
        let shown = list(arguments);
        assert!(shown.contains("in class   the step that"), "{shown}");
        assert_eq!(shown.contains("claim due"), has_claim, "{shown}");
        assert_eq!(shown.contains("cargo learn claim 02/operate"), has_claim, "{shown}");
    }
}

#[test]
fn the_predict_task_names_the_brief_and_warns_about_cargo_test() {
    let task = Fixture::new().learn(&["next"]).out;
    assert!(task.contains(&format!("brief  exercises/{DESIGN}/README.md")), "{task}");
    assert!(task.contains("before you run `cargo test`"), "{task}");
}

#[test]
fn a_suggested_replay_states_its_condition_until_the_worksheet_is_committed() {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, "step4_operate");
    let (name, text) = verdict("step4_operate", &tests[0], "too slow");
    fixture.stub_tests(&results(&tests, &[&tests[0]]), 101, &[(&name, text)]);
    let condition = "commit 02/predict first, or add --anyway";
    assert!(fixture.learn(&["check", "02/operate"]).out.contains(condition));
    fixture.answer("[10, 20]");
    fixture.learn(&["check", "02/predict"]);
    let out = fixture.learn(&["check", "02/operate"]).out;
    assert!(out.contains("cargo learn replay") && !out.contains(condition), "{out}");
}

#[test]
fn resumes_at_the_most_recent_step() {
    let fixture = Fixture::new();
    fixture.add_exercise("04-retry-storm");
    assert_eq!(fixture.learn(&["hint", "04/operate"]).code, 0);
    let result = fixture.learn(&[]);
    assert!(result.out.contains("04/operate"), "{}", result.out);
    assert!(
        result.out.contains("cargo learn watch"),
        "without a terminal nothing waits: {}",
        result.out
    );
}

#[test]
fn once_checks_and_ends() {
    let fixture = Fixture::new();
    let result = fixture.learn(&["--once"]);
    assert_eq!(result.code, 1, "{}", result.err);
    assert!(
        result.out.contains("open ") && result.out.contains("not committed"),
        "{}",
        result.out
    );
    fixture.answer("[10, 20]");
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let result = fixture.learn(&["--once"]);
    assert_eq!(result.code, 0, "{}", result.err);
    assert!(result.out.contains("✓ 02/predict"), "{}", result.out);
}

#[test]
fn checking_every_step_draws_a_bar_and_clears_it() {
    let fixture = Fixture::new();
    fs::write(fixture.exercise("Cargo.toml"), "").unwrap();
    fixture.build_every_exercise();
    let settings = [("TERM", "xterm-256color")];
    let mut t = Terminal::start(&fixture, (80, 40), &["check", "02", "--all"], &settings);
    let output = t.output();
    let empty_bar = format!("· compiling [{}] 0 of 4", " ".repeat(24));
    assert!(output.contains(&empty_bar), "{output:?}");
    let mut terminal = vt100::Parser::new(40.try_into().unwrap(), 80.try_into().unwrap(), 0);
    terminal.process(output.as_bytes());
    let screen = terminal.screen().contents();
    assert!(screen.contains("02/operate") && !screen.contains("] "), "{screen}");
}
