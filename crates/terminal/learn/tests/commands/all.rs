//! Tests of `check --all` and the JSON and JUnit formats.

use crate::fixture::{CommandOutput, DESIGN, Fixture, Stub, results, tests_of, verdict};
use serde_json::Value;
use std::fs;

const OTHERS: [&str; 2] = ["04-retry-storm", "08-coast-to-coast-failover"];

/// A fixture in which all tests pass and all worksheets but the first are committed.
fn fixture() -> Fixture {
    let fixture = Fixture::new();
    for folder in OTHERS {
        fixture.add_exercise(folder);
        let sheet = fixture.path("exercises").join(folder).join("worksheet.toml");
        let text = fs::read_to_string(&sheet).unwrap();
        fs::write(sheet, text.replace("first = []", "first = [10, 20]")).unwrap();
    }
    for folder in OTHERS.iter().chain([&DESIGN]) {
        fs::write(fixture.path("exercises").join(folder).join("Cargo.toml"), "").unwrap();
    }
    fixture.build_every_exercise();
    fixture.stub_tests("test a ... ok\ntest result: ok.\n", 0, &[]);
    fixture
}

impl Fixture {
    /// Stubs the output and verdict of one step of the first design.
    fn stub_step(&self, step: &str, output: &str, verdict: Option<(String, String)>) {
        let mut stubs = Vec::from_iter(verdict.map(|(name, text)| Stub::Verdict(name, text)));
        stubs.push(Stub::FailTests(output.into()));
        self.stub(&format!("{DESIGN}-{step}"), &stubs);
    }

    /// Stubs a misconception in `operate`, a `todo!` in `attack`, a crash in `choose` and a compile error in 04.
    fn stub_every_state(&self) {
        let tests = tests_of(self, "step4_operate");
        let failed = results(&tests, &[&tests[2]]);
        self.stub_step(
            "step4_operate",
            &failed,
            Some(verdict("step4_operate", &tests[2], "extra <38 %>\u{1b}[31m")),
        );
        let panics = |step: &str, what: &str| {
            let tests = tests_of(self, step);
            let all: Vec<&String> = tests.iter().collect();
            let printed = format!(
                "{}\n---- {} stdout ----\n\nthread 'x' (1) panicked at exercises/{DESIGN}/src/{step}.rs:9:9:\n{what}\n",
                results(&tests, &all),
                tests[0]
            );
            self.stub_step(step, &printed, None);
        };
        panics("step5_attack", "not yet implemented: step 5");
        panics("step3_choose", "attempt to divide by zero");
        let file = format!("exercises/{}/src/step3_choose.rs", OTHERS[0]);
        let manifest = format!("/c/exercises/{}/Cargo.toml", OTHERS[0]);
        let message = serde_json::json!({
            "reason": "compiler-message", "manifest_path": manifest, "target": {"name": "x", "kind": ["lib"]},
            "message": {"level": "error", "rendered": "error: unclosed delimiter\n",
                "spans": [{"file_name": file, "line_start": 53, "is_primary": true}]},
        });
        fs::write(self.path(&format!("fake/broken-{}", OTHERS[0])), format!("{message}\n")).unwrap();
    }
}

fn json(result: &CommandOutput) -> Value {
    serde_json::from_str(&result.out).unwrap_or_else(|e| panic!("{e}: {}", result.out))
}

#[test]
fn every_step_gets_a_line_and_none_hides_another() {
    let fixture = fixture();
    fixture.stub_every_state();
    let result = fixture.learn(&["check", "--all"]);
    assert_eq!(result.code, 1, "{}", result.err);
    let third = &tests_of(&fixture, "step4_operate")[2];
    let first = &tests_of(&fixture, "step3_choose")[0];
    let all = tests_of(&fixture, "step4_operate").len();
    let choices = tests_of(&fixture, "step3_choose").len();
    let lines: Vec<&str> = result.out.lines().filter(|l| l.starts_with(['✓', '✗', '○'])).collect();
    let fault = format!("the error is in exercises/{}/src/step3_choose.rs:53", OTHERS[0]);
    let other = format!("{fault}, which belongs to step 3 (04/choose)");
    let wanted = [
        "○ 02/predict    not committed: 0 of 6 questions answered".to_owned(),
        "✓ 02/calculate  passes".into(),
        format!("✗ 02/choose     {first} (0 of {choices} tests pass): your code panicked: attempt to divide by zero"),
        format!("✗ 02/operate    {third} ({} of {all} tests pass)", all - 1),
        "○ 02/attack     not written yet".into(),
        format!("○ 04/predict    does not compile: {other}"),
        format!("○ 04/calculate  does not compile: {other}"),
        format!("○ 04/choose     does not compile: {fault}"),
        format!("○ 04/operate    does not compile: {other}"),
        format!("○ 04/attack     does not compile: {other}"),
        "✓ 08/predict    passes".into(),
        "✓ 08/calculate  passes".into(),
        "✓ 08/choose     passes".into(),
        "✓ 08/operate    passes".into(),
        "✓ 08/attack     passes".into(),
    ];
    assert_eq!(lines, wanted, "{}", result.out);
    assert!(
        result
            .out
            .contains("6 of 15 steps pass, 2 fail, 5 do not compile, 2 not started\n"),
        "{}",
        result.out
    );
    assert!(
        result.out.contains("`cargo learn check 02/choose` to see its verdict"),
        "{}",
        result.out
    );
    assert!(!result.out.contains(['\x1b', '\r']), "plain lines without a terminal");
    assert!(
        result
            .out
            .contains("· compiling 14 test programs …\n· running 9 test programs …\n"),
        "{}",
        result.out
    );
    assert_eq!(
        result.err, "error: unclosed delimiter\n",
        "the compiler speaks for itself"
    );

    // Cargo runs once, and uncommitted worksheets are skipped.
    let log = fs::read_to_string(fixture.path("fake/log")).unwrap();
    assert_eq!(log.lines().count(), 1, "{log}");
    assert!(
        log.contains("--keep-going") && log.contains("--package retry-storm"),
        "{log}"
    );

    // Unwritten, uncompilable and unchanged answers do not count as attempts.
    fixture.learn(&["check", "02", "--all"]);
    let operate = fixture.exercise("src/step4_operate.rs");
    let other = fs::read_to_string(&operate).unwrap() + "// another\n";
    fs::write(&operate, other).unwrap();
    fixture.learn(&["check", "02", "--all"]);
    let list = fixture.learn(&["list"]).out;
    let line = |step: &str| list.lines().find(|l| l.contains(step)).unwrap().to_owned();
    assert!(line("02/operate").ends_with("in progress, 2 attempts"), "{list}");
    assert!(
        line("02/calculate").ends_with(", 1 attempt") && line("08/operate").ends_with(", 1 attempt"),
        "{list}"
    );
    assert!(
        line("02/attack").ends_with("not started") && line("04/choose").ends_with("not started"),
        "{list}"
    );
    assert!(
        fixture
            .progress()
            .contains("[designs.08-coast-to-coast-failover.first]"),
        "{}",
        fixture.progress()
    );
}

#[test]
fn check_all_never_commits_a_worksheet() {
    let fixture = fixture();
    let answered = fixture.answer("[10, 20]");
    let result = fixture.learn(&["check", "02", "--all"]);
    assert_eq!(result.code, 1);
    assert!(
        result.out.contains(
            "○ 02/predict    not committed: every question is answered; run `cargo learn check 02/predict` to commit"
        ),
        "{}",
        result.out
    );
    assert_eq!(fixture.sheet(), answered);
    let log = fs::read_to_string(fixture.path("fake/log")).unwrap();
    assert!(
        !log.contains("step1_predict"),
        "nobody sees on which side a guess lies: {log}"
    );
    fs::write(
        fixture.exercise("worksheet.toml"),
        answered.replace("first = []", "first = [10, 20]"),
    )
    .unwrap();
    let result = fixture.learn(&["check", "02", "--all"]);
    assert_eq!(result.code, 0, "{}{}", result.out, result.err);
    assert!(
        result.out.contains("5 of 5 steps pass\n") && fixture.progress().contains("committed = "),
        "{}",
        result.out
    );
    // A reset or edited first commit is restored, as in a single check.
    let committed = fixture.sheet();
    for other in [
        answered.clone(),
        committed.replacen("first = [10, 20]", "first = [600, 700]", 1),
    ] {
        fs::write(fixture.exercise("worksheet.toml"), &other).unwrap();
        let result = fixture.learn(&["check", "02", "--all"]);
        assert!(
            result.out.contains("a first commit cannot be changed"),
            "{}",
            result.out
        );
        assert_eq!((result.code, fixture.sheet()), (0, committed.clone()));
    }
}

#[test]
fn broken_files_do_not_hide_other_results() {
    let fixture = fixture();
    let broken = fixture.sheet().replace("answer = []", "answer = [1 2]");
    fs::write(fixture.exercise("worksheet.toml"), broken).unwrap();
    fs::remove_file(fixture.exercise("tests/step4_operate.rs")).unwrap();
    fs::remove_dir_all(fixture.path("exercises").join(OTHERS[1])).unwrap();
    let result = fixture.learn(&["check", "--all"]);
    assert_eq!(result.code, 1, "{}", result.err);
    for line in [
        "○ 02/predict    cannot be checked: exercises/02-fan-out-search/worksheet.toml cannot be read, so nothing was changed: line 20: `answer = [1 2]`: a comma is missing",
        "✓ 02/calculate  passes",
        "○ 02/operate    cannot be checked: exercises/02-fan-out-search/tests/step4_operate.rs is missing",
        "✓ 04/attack     passes",
        "○ 08/attack     cannot be checked: exercises/08-coast-to-coast-failover/Cargo.toml is missing",
    ] {
        assert!(result.out.contains(line), "{line}\n{}", result.out);
    }
    let log = fs::read_to_string(fixture.path("fake/log")).unwrap();
    assert!(!log.contains("coast-to-coast"), "{log}");
}

#[test]
fn stdout_contains_only_json() {
    let fixture = fixture();
    fixture.stub_every_state();
    let result = fixture.learn(&["check", "--all", "--format", "json"]);
    assert_eq!(result.code, 1);
    let document = json(&result);
    assert_eq!(
        (&document["schema"], &document["holds"]),
        (&Value::from(1), &Value::from(false))
    );
    let steps = document["steps"].as_array().unwrap();
    let states: Vec<&str> = steps.iter().map(|s| s["state"].as_str().unwrap()).collect();
    assert_eq!(
        states[..7],
        [
            "not-committed",
            "holds",
            "fails",
            "fails",
            "not-written",
            "does-not-compile",
            "does-not-compile"
        ]
    );
    let operate = &steps[3];
    assert_eq!(operate["design"], DESIGN);
    assert_eq!(
        (operate["step"].as_str(), operate["kind"].as_str()),
        (Some("02/operate"), Some("operate"))
    );
    assert!(operate["minutes"].as_u64().unwrap() > 0);
    let tests = tests_of(&fixture, "step4_operate").len() as u64;
    assert_eq!(
        (
            operate["tests"].as_u64(),
            operate["holding"].as_u64(),
            operate["tries"].as_u64()
        ),
        (Some(tests), Some(tests - 1), Some(1))
    );
    let verdict = &operate["verdict"];
    assert_eq!(verdict["belief"], "no_budget");
    assert_eq!(verdict["observed"], "extra <38 %>\u{1b}[31m");
    for line in ["test", "kind", "assumes", "instead", "ask", "replay"] {
        assert!(verdict[line].is_string(), "{line}: {verdict}");
    }
    assert!(steps[1]["verdict"].is_null());
    assert!(
        result.err.contains("✓ 02/calculate  passes"),
        "people read it on standard error: {}",
        result.err
    );
}

#[test]
fn formats_also_work_without_all() {
    let fixture = fixture();
    let result = fixture.learn(&["check", "02/operate", "--format", "json"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let document = json(&result);
    assert_eq!(document["holds"], true);
    assert_eq!(document["steps"].as_array().unwrap().len(), 1);
    assert!(result.err.contains("✓ 02/operate"), "{}", result.err);
    let result = fixture.learn(&["check", "02", "--format", "json"]);
    let document = json(&result);
    assert_eq!(
        (result.code, &document["steps"][0]["state"]),
        (1, &Value::from("not-committed"))
    );
    assert_eq!(document["steps"].as_array().unwrap().len(), 1, "it stops at the first");
    assert_eq!(document["steps"][0]["note"], "0 of 6 questions answered");
    let result = fixture.learn(&["check", "02/predict", "--format", "junit"]);
    assert!(
        result.out.starts_with("<?xml") && result.out.contains("<skipped "),
        "{}",
        result.out
    );
    assert_eq!(fixture.learn(&["check", "--format", "yaml"]).code, 2);
}

#[test]
fn junit_is_valid_whatever_a_program_prints() {
    let fixture = fixture();
    fixture.stub_every_state();
    let result = fixture.learn(&["check", "--all", "--format", "junit"]);
    assert_eq!(result.code, 1);
    assert!(!result.out.contains('\x1b'), "XML has no place for it");
    for part in [
        "<testsuites name=\"cargo learn\" tests=\"15\" failures=\"2\" errors=\"5\" skipped=\"2\" ",
        "<testsuite name=\"02-fan-out-search\" tests=\"5\" failures=\"2\" errors=\"0\" skipped=\"2\" ",
        "observed                extra &lt;38 %&gt;⟨U+001B⟩[31m\n",
        "<skipped message=\"not written yet\"/>",
        "<testcase name=\"08/attack\" classname=\"08-coast-to-coast-failover\" ",
    ] {
        assert!(result.out.contains(part), "{part}\n{}", result.out);
    }
    // Every element that is opened is closed, in order.
    let mut open: Vec<&str> = Vec::new();
    for tag in result.out.split('<').skip(1).map(|t| t.split_once('>').unwrap().0) {
        let name = tag.split(' ').next().unwrap();
        if let Some(closed) = name.strip_prefix('/') {
            assert_eq!(open.pop(), Some(closed));
        } else if !tag.ends_with(['/', '?']) {
            open.push(name);
        }
    }
    assert_eq!(open, Vec::<&str>::new());
}

#[cfg(unix)]
#[test]
fn ctrl_c_leaves_no_child_and_records_nothing() {
    use std::process::{Command, Stdio};
    use std::time::{Duration, Instant};

    for compiling in [true, false] {
        let fixture = fixture();
        if compiling {
            fixture.stub("cargo", &[Stub::Hang]);
        } else {
            fixture.stub("program", &[Stub::Hang]);
        }
        let child = fixture
            .command(fixture.folder.path(), &["check", "08", "--all"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let pids = || fs::read_to_string(fixture.path("fake/pids")).unwrap_or_default();
        let started = Instant::now();
        while !pids().ends_with('\n') {
            assert!(started.elapsed() < Duration::from_secs(15), "nothing was started");
            std::thread::sleep(Duration::from_millis(20));
        }
        let kill = |how: &str, id: &str| {
            Command::new("kill")
                .args([how, id])
                .stderr(Stdio::null())
                .status()
                .unwrap()
                .success()
        };
        assert!(kill("-INT", &child.id().to_string()));
        let done = child.wait_with_output().unwrap();
        assert!(
            started.elapsed() < Duration::from_secs(15),
            "it waited for its children"
        );
        assert_eq!(done.status.code(), Some(2));
        let printed = String::from_utf8(done.stderr).unwrap();
        assert_eq!(printed, "error: interrupted; nothing was recorded\n");
        for id in pids().lines() {
            assert!(!kill("-0", id), "{id} still runs");
        }
        assert!(!fixture.path(".learn/progress.toml").exists());
    }
}

#[test]
fn locates_a_compile_error_in_another_step() {
    let fixture = fixture();
    fixture.stub_every_state();
    let check = |step: &str| fixture.learn(&["check", step]);
    let fault = format!("the error is in exercises/{}/src/step3_choose.rs:53", OTHERS[0]);
    let result = check("04/operate");
    assert_eq!(result.code, 1, "{}", result.err);
    let wanted = format!(
        "○ 04/operate  does not compile: {fault}, which belongs to step 3 (04/choose); cargo compiles the whole crate, so fix that before checking 04/operate\n"
    );
    assert!(result.out.ends_with(&wanted), "{}", result.out);
    // In its own step there is nothing to explain.
    let own = check("04/choose");
    let wanted = format!("○ 04/choose  does not compile: {fault}\n");
    assert!(own.out.ends_with(&wanted), "{}", own.out);
    assert_eq!(own.err, "error: unclosed delimiter\n", "the diagnostic is printed once");
}
