//! Tests of each outcome of `check`.

use crate::fixture::{DESIGN, Fixture, copy, fail, offered, results, save, tests_of, verdict};
use std::fs;
use std::path::Path;

#[test]
fn an_incomplete_worksheet_is_not_committed() {
    let fixture = Fixture::new();
    let before = fixture.sheet().replacen("answer = []", "answer = [1, 20]", 1);
    fs::write(fixture.exercise("worksheet.toml"), &before).unwrap();
    let result = fixture.learn(&["check"]);
    assert_eq!(result.code, 1, "{}", result.err);
    assert!(
        result.out.contains("not committed: 0 of") && result.out.contains("no answer yet"),
        "{}",
        result.out
    );
    assert!(result.out.contains("factor of ten"), "{}", result.out);
    assert_eq!((fixture.sheet(), fixture.calls()), (before, 0));
}

#[test]
fn a_malformed_worksheet_is_reported_and_unchanged() {
    let fixture = Fixture::new();
    for (text, says) in [
        (fixture.sheet().replacen("answer = []", "answer = [", 1), "line"),
        (fixture.sheet().replacen("schema = 1", "schema = 7", 1), "schema = 7"),
        (
            fixture.sheet().replacen("mechanism = \"\"", "mechanism = \"magic\"", 1),
            "magic",
        ),
        (fixture.sheet().replacen(DESIGN, "03-other", 9), "03-other"),
    ] {
        fs::write(fixture.exercise("worksheet.toml"), &text).unwrap();
        let result = fixture.learn(&["check", "02/predict"]);
        assert_eq!(result.code, 2, "{}", result.out);
        assert!(
            result.err.contains("worksheet.toml") && result.err.contains(says),
            "{}",
            result.err
        );
        assert_eq!(fixture.sheet(), text);
        fs::remove_file(fixture.exercise("worksheet.toml")).unwrap();
        copy(
            &Path::new(env!("CARGO_MANIFEST_DIR"))
                .join("../../../exercises")
                .join(DESIGN)
                .join(".starter"),
            &fixture.exercise(""),
        );
    }
}

#[test]
fn a_partly_committed_worksheet_stays_frozen_and_can_be_finished() {
    let fixture = Fixture::new();
    let blank = fixture.sheet();
    fs::write(
        fixture.path("page.toml"),
        blank.replacen("first = []", "first = [1, 2]", 2),
    )
    .unwrap();
    assert_eq!(fixture.learn(&["worksheet", "02", "--import", "page.toml"]).code, 0);
    let result = fixture.learn(&["check", "02/predict"]);
    assert!(
        result.code == 1 && result.out.contains("Already committed: busy_slots, haste_work."),
        "{}",
        result.out
    );
    assert!(!fixture.progress().contains("committed = "));

    // Starting again from a blank worksheet does not allow a second prediction.
    fs::write(fixture.exercise("worksheet.toml"), blank).unwrap();
    let answered = fixture.answer("[10, 20]");
    fixture.stub_tests(&results(&tests_of(&fixture, "step1_predict"), &[]), 0, &[]);
    assert_eq!(fixture.learn(&["check", "02/predict"]).code, 0);
    let expected = answered
        .replacen("first = []", "first = [1, 2]", 2)
        .replace("first = []", "first = [10, 20]");
    assert_eq!(fixture.sheet(), expected);
    assert!(fixture.progress().contains("committed = "));
}

#[test]
fn an_invalid_interval_typed_into_first_is_not_recorded() {
    let fixture = Fixture::new();
    let sheet = fixture.sheet().replacen("first = []", "first = [1, 99]", 1);
    fs::write(fixture.exercise("worksheet.toml"), sheet).unwrap();
    assert_ne!(fixture.learn(&["check", "02/predict"]).code, 0);
    assert!(!fixture.progress().contains("first"));
}

#[test]
fn the_first_commit_is_frozen_and_restored() {
    let fixture = Fixture::new();
    let answered = fixture.answer("[10, 20.5]");
    let tests = tests_of(&fixture, "step1_predict");
    fixture.stub_tests(&results(&tests, &[]), 0, &[]);
    let result = fixture.learn(&["check"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    let committed = fixture.sheet();
    assert_eq!(
        committed,
        answered.replace("first = []", "first = [10, 20.5]"),
        "every other byte stays"
    );
    assert!(fixture.progress().contains("committed = "));
    assert!(result.out.contains("next: 02/calculate"), "{}", result.out);

    // Later answers are kept and not scored.
    let changed = committed.replace("answer = [10, 20.5]", "answer = [30, 40]");
    fs::write(fixture.exercise("worksheet.toml"), &changed).unwrap();
    let result = fixture.learn(&["check", "02/predict"]);
    assert!(result.out.contains("not scored"), "{}", result.out);
    assert_eq!(fixture.sheet(), changed);

    // The first commit is restored into a blank worksheet.
    fs::write(
        fixture.exercise("worksheet.toml"),
        changed.replace("first = [10, 20.5]", "first = []"),
    )
    .unwrap();
    let result = fixture.learn(&["check", "02/predict"]);
    assert!(
        result.out.contains("restored the recorded first commit"),
        "{}",
        result.out
    );
    assert_eq!(fixture.sheet(), changed);

    // It is also restored after a manual edit.
    let bent = changed.replacen("first = [10, 20.5]", "first = [600, 700]", 1);
    fs::write(fixture.exercise("worksheet.toml"), bent).unwrap();
    let result = fixture.learn(&["check", "02/predict"]);
    assert!(
        result.out.contains("a first commit cannot be changed"),
        "{}",
        result.out
    );
    assert_eq!(fixture.sheet(), changed);
    // The decimal points keep these from matching inside a hash.
    let progress = fixture.progress();
    assert!(progress.contains("10.0") && !progress.contains("600.0"), "{progress}");
}

#[test]
fn one_verdict_is_shown_and_remembered() {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, "step4_operate");
    assert!(tests.len() >= 3, "{tests:?}");
    let (second, third) = (&tests[1], &tests[2]);
    let verdicts = [
        verdict("step4_operate", third, "third"),
        verdict("step4_operate", second, "extra 38 %"),
    ];
    let verdicts: Vec<(&str, String)> = verdicts.iter().map(|(n, t)| (n.as_str(), t.clone())).collect();
    fixture.stub_tests(&results(&tests, &[second, third]), 101, &verdicts);
    let result = fixture.learn(&["check", "02/operate"]);
    assert_eq!(result.code, 1, "{}", result.err);
    let lines: Vec<&str> = result.out.lines().filter(|l| l.starts_with("  ")).collect();
    assert_eq!(
        lines,
        [
            "  observed                extra 38 %",
            "  your policy acts as if  slowness is one leaf's own",
            "  what happened instead   every leaf was slow",
            "  ask yourself            what then?",
            "  replay                  cargo learn replay 02/operate --test t --seed 1",
            "  That command shows results, so commit 02/predict first, or add --anyway.",
            &format!("  {} of {} tests pass.", tests.len() - 2, tests.len()),
        ],
        "{}",
        result.out
    );
    assert!(
        result.out.contains(second.as_str()) && !result.out.contains(third.as_str()),
        "{}",
        result.out
    );
    assert!(!result.out.contains('\x1b'));
    let again = fixture.learn(&["check", "02/operate"]);
    assert!(
        !again.out.contains("attempt 2"),
        "the same answer is no new try: {}",
        again.out
    );
    let operate = fixture.exercise("src/step4_operate.rs");
    let other = fs::read_to_string(&operate).unwrap() + "// another\n";
    fs::write(&operate, other).unwrap();
    assert!(fixture.learn(&["check", "02/operate"]).out.contains("attempt 2"));

    fixture.stub_tests(&results(&tests, &[]), 0, &[]);
    let right = fs::read_to_string(&operate).unwrap() + "// right\n";
    fs::write(&operate, right).unwrap();
    let result = fixture.learn(&["check", "02/4"]);
    assert_eq!(result.code, 0, "{}", result.err);
    assert!(
        result.out.contains("after 3 attempts") && result.out.contains("next: 02/predict"),
        "{}",
        result.out
    );
    let list = fixture.learn(&["list"]);
    assert!(
        list.out.contains("✓ 02/operate") && list.out.contains("3 attempts"),
        "{}",
        list.out
    );
    let log = fs::read_to_string(fixture.path("fake/log")).unwrap();
    assert!(log.contains("--package fan-out-search --test step4_operate"), "{log}");
}

#[test]
fn a_whole_design_stops_at_the_first_unsolved_step() {
    let fixture = Fixture::new();
    fixture.answer("[10, 20]");
    fixture.stub_tests("test a ... FAILED\n", 101, &[]);
    let result = fixture.learn(&["check", "02"]);
    assert_eq!((result.code, fixture.calls()), (1, 1), "{}", result.out);
    let any: Vec<String> = vec!["a".into()];
    fixture.stub_tests(&results(&any, &[]), 0, &[]);
    let result = fixture.learn(&["check", "02"]);
    assert_eq!((result.code, fixture.calls()), (0, 6), "{}", result.out);
    assert!(
        result.out.contains("Design 02 is solved") || result.out.contains("Every step is solved"),
        "{}",
        result.out
    );
    // Solve the other designs too.
    for manifest in offered() {
        fixture.add_exercise(&manifest.folder());
        assert_eq!(fixture.learn(&["check", &manifest.number.to_string()]).code, 0);
    }
    let result = fixture.learn(&["check"]);
    assert!(
        result.code == 0 && result.out.contains("Every step is solved"),
        "{}{}",
        result.out,
        result.err
    );
}

#[test]
fn compiler_output_is_passed_through() {
    let fixture = Fixture::new();
    fs::write(fixture.path("fake/compile-error"), "").unwrap();
    let result = fixture.learn(&["check", "02/operate"]);
    assert_eq!(result.code, 1);
    assert_eq!(result.err, "error[E0425]: \x1b[1mno such name\x1b[0m\n", "untouched");
    assert!(
        result
            .out
            .contains("○ 02/operate  does not compile: see the compiler errors above"),
        "{}",
        result.out
    );
    assert!(!fixture.path(".learn").exists(), "that was not an attempt");
    fs::remove_file(fixture.path("fake/compile-error")).unwrap();
    fs::write(fixture.path("fake/no-package"), "").unwrap();
    let result = fixture.learn(&["check", "02/operate"]);
    assert_eq!(result.code, 2);
    assert!(
        result.err.contains("no such package") && result.err.contains("cargo test -p fan-out-search"),
        "{}",
        result.err
    );
}

#[test]
fn a_todo_is_reported_as_not_written() {
    let fixture = Fixture::new();
    let unwritten = "todo!(\"step 4: decide whether to hedge this request\")";
    fs::write(fixture.exercise("src/step4_operate.rs"), unwritten).unwrap();
    let tests = tests_of(&fixture, "step4_operate");
    let todo = format!(
        "{}\n---- {} stdout ----\n\nthread 'x' (1) panicked at exercises/{DESIGN}/src/step4_operate.rs:9:9:\nnot yet implemented: step 4\n",
        results(&tests, &tests.iter().collect::<Vec<_>>()),
        tests[0]
    );
    fixture.stub_tests(&todo, 101, &[]);
    let result = fixture.learn(&["check", "02/operate"]);
    assert_eq!(result.code, 1);
    assert!(
        result.out.contains("not written yet") && result.out.contains("src/step4_operate.rs:"),
        "{}",
        result.out
    );
    assert!(!fixture.path(".learn").exists(), "that was not an attempt");
    let crash = todo.replace("not yet implemented: step 4", "attempt to subtract with overflow");
    fixture.stub_tests(&crash, 101, &[]);
    let result = fixture.learn(&["check", "02/operate"]);
    assert!(
        result
            .out
            .contains("your code panicked: attempt to subtract with overflow"),
        "{}",
        result.out
    );
    assert!(result.out.contains("step4_operate.rs:9"), "{}", result.out);
}

#[test]
fn an_answer_that_uses_the_real_clock_gets_a_note_before_its_verdict() {
    let fixture = Fixture::new();
    save(&fixture, "Cargo.toml", "");
    fixture.build_every_exercise();
    fail(&fixture, "step4_operate", 1, "it hedged too late");
    let check = |source, arguments: &[&str]| {
        save(&fixture, "src/step4_operate.rs", source);
        fixture.learn(&[&["check", "02/operate"], arguments].concat()).out
    };
    for arguments in [&[][..], &["--all"]] {
        let out = check("\nuse std::time::Instant;", arguments);
        let (before, _) = out.split_once('✗').expect(&out);
        assert!(before.contains("step4_operate.rs:2 uses `time::Instant`"), "{out}");
        let out = check("use std::time::Duration;", arguments);
        assert!(out.contains('✗') && !out.contains("note:"), "{out}");
    }
}
