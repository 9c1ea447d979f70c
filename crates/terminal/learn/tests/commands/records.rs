//! Tests of hints, saved progress and `lab`.

use crate::fixture::{Fixture, Stub, execute};
use designs::lab::{Lab, read_knobs};
use std::fs;

#[test]
fn hints_come_one_at_a_time_and_are_remembered() {
    let fixture = Fixture::new();
    let heads: Vec<String> = (0..4)
        .map(|_| {
            fixture
                .learn(&["hint", "02/operate"])
                .out
                .lines()
                .next()
                .unwrap()
                .to_owned()
        })
        .collect();
    let want: Vec<String> = [1, 2, 3, 3]
        .iter()
        .map(|n| format!("02/operate  hint {n} of 3"))
        .collect();
    assert_eq!(heads, want);
    let all = fixture.learn(&["hint", "02/operate"]).out;
    assert!(
        all.contains("  1. ") && all.contains("  3. ") && all.contains("last hint"),
        "{all}"
    );
    assert!(fixture.learn(&["list"]).out.contains("3 hints"));
}

#[test]
fn a_damaged_record_is_moved_aside() {
    let fixture = Fixture::new();
    fixture.learn(&["hint", "02/operate"]);
    fs::write(fixture.path(".learn/progress.toml"), "schema = 1\n[steps\n").unwrap();
    let result = fixture.learn(&["list"]);
    assert_eq!(result.code, 2, "a script hears of it");
    assert!(
        result.out.contains("02/operate") && result.err.lines().count() == 1,
        "{}{}",
        result.out,
        result.err
    );
    assert!(
        result.err.contains("damaged") && result.err.contains("progress.damaged-1.toml"),
        "{}",
        result.err
    );
    assert_eq!(
        fs::read_to_string(fixture.path(".learn/progress.damaged-1.toml")).unwrap(),
        "schema = 1\n[steps\n"
    );
    assert_eq!(fixture.learn(&["list"]).code, 0, "and only once");
    fs::write(fixture.path(".learn/progress.toml"), "schema = 99\n").unwrap();
    let result = fixture.learn(&["list"]);
    assert_eq!(result.code, 2);
    assert!(result.err.contains("schema = 99"), "{}", result.err);
    assert_eq!(fixture.progress(), "schema = 99\n");
}

#[test]
fn reports_unwritable_progress() {
    let fixture = Fixture::new();
    fs::write(fixture.path("file"), "").unwrap();
    let records = fixture.path("file/records");
    let result = execute(
        fixture
            .command(fixture.folder.path(), &["hint", "02/operate"])
            .env("DSR_LEARN_DIR", &records),
    );
    assert_eq!(result.code, 2, "{}", result.out);
    assert!(
        result.err.contains("records") && result.err.contains("DSR_LEARN_DIR"),
        "{}",
        result.err
    );
}

#[test]
fn the_progress_folder_is_configurable() {
    let fixture = Fixture::new();
    let records = fixture.path("elsewhere");
    let result = execute(
        fixture
            .command(fixture.folder.path(), &["hint", "02/operate"])
            .env("DSR_LEARN_DIR", &records),
    );
    assert_eq!(result.code, 0, "{}", result.err);
    assert!(records.join("progress.toml").is_file() && !fixture.path(".learn").exists());
}

#[test]
fn results_are_not_shown_before_a_commit() {
    let fixture = Fixture::new();
    for arguments in [&["lab", "02"][..], &["replay", "02/operate", "--seed", "3"]] {
        let result = fixture.learn(arguments);
        assert_eq!((result.code, result.out.as_str()), (2, ""), "{}", result.out);
        assert!(
            result.err.contains("cargo learn check 02/predict") && result.err.contains("--anyway"),
            "{}",
            result.err
        );
    }
    let knobs = fixture.learn(&["lab", "02", "--parameters"]);
    // A run with `--anyway` suggests adding `--parameters`.
    assert_eq!(fixture.learn(&["lab", "02", "--anyway", "--parameters"]).out, knobs.out);
    assert_eq!(knobs.code, 0);
    assert!(knobs.out.contains("hedge_after"), "{}", knobs.out);
    assert_eq!(fixture.calls(), 0, "nothing is even compiled");
    // A commit made in the book counts too.
    let text = fixture.answer("[10, 20]").replace("first = []", "first = [10, 20]");
    fs::write(fixture.exercise("worksheet.toml"), text).unwrap();
    let result = fixture.learn(&["lab", "02", "hedge_after=20"]);
    assert_eq!(result.code, 0, "{}", result.err);
}

#[test]
fn the_lab_prints_the_numbers_of_the_model() {
    let fixture = Fixture::new();
    let result = fixture.learn(&["lab", "02", "hedge_after=20", "--seed", "3", "--anyway"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let lab: &dyn Lab = designs::find("02").unwrap().0.lab;
    let mut run = lab.start(&read_knobs(lab, [("hedge_after", "20")]).unwrap(), 3);
    while run.advance(12_345) {}
    let picture = run.picture(300.0);
    assert!(!picture.facts.is_empty());
    for fact in picture.facts {
        let line = result.out.lines().find(|l| l.trim_start().starts_with(&fact.label));
        assert!(
            line.is_some_and(|l| l.ends_with(&fact.text())),
            "{}: {line:?}",
            fact.key
        );
    }
    assert!(result.out.contains("seed 3"), "{}", result.out);
    let builds = fs::read_to_string(fixture.path("fake/simulated")).unwrap();
    let only_this_design = |line: &str| line.ends_with("--no-default-features --features=designs/fan-out-search");
    assert!(builds.lines().all(only_this_design), "{builds}");
}

#[test]
fn a_slow_simulator_build_reports_progress() {
    let fixture = Fixture::new();
    // This cargo finishes as soon as the notice appears.
    let stderr = fixture.path("fake/stderr");
    fixture.stub("cargo", &[Stub::WaitFor(stderr.clone())]);
    let mut command = fixture.command(fixture.folder.path(), &["lab", "02", "--parameters"]);
    assert_eq!(execute(command.stderr(fs::File::create(&stderr).unwrap())).code, 0);
    assert!(fs::read_to_string(stderr).unwrap().contains("compiling the simulator"));
}

#[test]
fn reports_simulator_build_failures_and_crashes() {
    let fixture = Fixture::new();
    let simulator = |stubs: &[Stub]| {
        fixture.use_simulator(&fixture.stub("other", stubs));
        fixture.learn(&["lab", "02", "--parameters"])
    };
    let cargo = |says: &str, code| {
        fixture.stub("cargo", &[Stub::Print(format!("{says}\n")), Stub::Exit(code)]);
        fixture.learn(&["lab", "02", "--parameters"])
    };
    let ended = simulator(&[Stub::Warn("gone wrong\n".into()), Stub::Exit(3)]);
    assert_eq!((ended.code, ended.out.as_str()), (2, ""));
    assert!(
        ended.err.contains("gone wrong") && ended.err.contains("cargo run --package lab-runner -- lab 02"),
        "{}",
        ended.err
    );
    let strange = simulator(&[Stub::PrintArguments]);
    assert_eq!(strange.code, 2);
    assert!(strange.err.contains("cannot be read"), "{}", strange.err);
    let nothing = cargo("", 0);
    assert_eq!(nothing.code, 2);
    assert!(
        nothing.err.contains("cargo build --package lab-runner"),
        "{}",
        nothing.err
    );
    let refused = cargo(r#"{"reason":"build-finished","success":false}"#, 101);
    assert_eq!(refused.code, 2);
    assert!(
        refused.err.contains("the simulator does not compile"),
        "{}",
        refused.err
    );
}
