//! A failure is shown and recorded before the later tests finish.

use crate::fixture::{Fixture, OPERATE, Stub, results, save, tests_of};
use crate::scorecards::{STEP, compared, stub};
use crate::watching::Watcher;
use design_schema::scorecard::Role;
use judge::Report;
use serde_json::Value;
use std::fs;

const HEADLINE: &str = "✗ 02/operate";

/// A step with an early failure and a scorecard, whose last test waits for [`release`].
fn failing_slowly() -> Fixture {
    let fixture = Fixture::new();
    stub(&fixture, &compared(&fixture, Role::Naive).scores);
    edit_verdicts(&fixture, |report| report.verdict.observed = "too slow".into());
    hold_last_test(&fixture, Stub::WaitFor(fixture.path("fake/released")));
    fixture
}

fn edit_verdicts(fixture: &Fixture, edit: impl Fn(&mut Report)) {
    for file in fs::read_dir(fixture.path("fake/verdicts")).unwrap().flatten() {
        let mut report = serde_json::from_slice(&fs::read(file.path()).unwrap()).unwrap();
        edit(&mut report);
        fs::write(file.path(), serde_json::to_vec(&report).unwrap()).unwrap();
    }
}

fn hold_last_test(fixture: &Fixture, how: Stub) {
    // The process that skips every named test has that name as an argument too.
    let last = tests_of(fixture, STEP).pop().unwrap();
    fixture.stub("program", &[Stub::IfArgument(last, vec![how])]);
}

fn release(fixture: &Fixture) {
    fs::write(fixture.path("fake/released"), "yes").unwrap();
}

/// Waits for a test to hang, calls `cancel`, and asserts that the hung processes are gone when it returns.
#[cfg(unix)]
fn assert_kills_tests(fixture: &Fixture, cancel: impl FnOnce()) {
    use rustix::process::{Pid, test_kill_process};
    use std::time::{Duration, Instant};

    let alive = || {
        let log = fs::read_to_string(fixture.path("fake/pids")).unwrap_or_default();
        let pids = log.lines().filter_map(|line| Pid::from_raw(line.parse().ok()?));
        Vec::from_iter(pids.filter(|pid| test_kill_process(*pid).is_ok()))
    };
    let started = Instant::now();
    while alive().is_empty() {
        assert!(started.elapsed() < Duration::from_secs(30), "no test hangs");
        std::thread::sleep(Duration::from_millis(20));
    }
    let hung = alive();
    cancel();
    assert!(
        !alive().iter().any(|pid| hung.contains(pid)),
        "one of {hung:?} still runs"
    );
}

/// Only Unix has a simple way to ask whether a process exists.
#[cfg(not(unix))]
fn assert_kills_tests(_: &Fixture, cancel: impl FnOnce()) {
    cancel();
}

fn attempts(fixture: &Fixture) -> u32 {
    let progress = workbook::progress::Store::new(&fixture.path(".learn")).read().unwrap();
    progress.step("02-fan-out-search/operate").attempts
}

#[test]
fn the_verdict_is_printed_and_counted_first_and_the_scorecard_follows() {
    for command in ["check", "watch"] {
        let fixture = failing_slowly();
        let mut learn = Watcher::start(&fixture, &[command, "02/operate"]);
        learn.until(HEADLINE);
        learn.until("objectives");
        assert_eq!(attempts(&fixture), 1, "{command}");
        release(&fixture);
        learn.until(&format!("of {} tests pass.", tests_of(&fixture, STEP).len()));
        learn.until("Scorecard");
        assert_eq!(attempts(&fixture), 1, "{command}");
    }
}

#[test]
fn a_save_or_enter_cancels_the_later_tests_and_each_answer_counts_once() {
    let fixture = failing_slowly();
    hold_last_test(&fixture, Stub::Hang);
    let mut learn = Watcher::start(&fixture, &["watch", "02/operate"]);
    learn.until(HEADLINE);
    assert_kills_tests(&fixture, || {
        learn.type_line("");
        learn.until(HEADLINE);
    });
    assert_eq!(attempts(&fixture), 1);
    assert_kills_tests(&fixture, || {
        save(&fixture, OPERATE, "// another answer");
        learn.until(HEADLINE);
    });
    assert_eq!(attempts(&fixture), 2);
    // A run that timed out instead would have printed its count.
    assert!(
        !learn.seen.iter().any(|line| line.contains("tests pass")),
        "{:#?}",
        learn.seen
    );
}

#[test]
fn a_later_failure_waits_for_the_tests_before_it() {
    let fixture = Fixture::new();
    let (tests, ended) = (tests_of(&fixture, STEP), fixture.path("fake/ended"));
    fixture.stub_tests(&results(&tests, &[&tests[0], &tests[1]]), 101, &[]);
    // With two processes, the third test starts only after the second has failed.
    let stubs = [
        Stub::IfArgument(tests[2].clone(), vec![Stub::Write(ended.clone(), "yes".into())]),
        Stub::IfArgument(tests[0].clone(), vec![Stub::WaitFor(ended)]),
    ];
    fixture.stub("program", &stubs);
    let mut command = fixture.command(fixture.folder.path(), &["check", "02/operate", "--format", "json"]);
    let result = crate::fixture::execute(command.env("RUST_TEST_THREADS", "2"));
    let step = &serde_json::from_str::<Value>(&result.out).unwrap()["steps"][0];
    assert_eq!(step["verdict"]["test"], tests[0]);
    assert_eq!(
        (&step["holding"], &step["tries"]),
        (&(tests.len() - 2).into(), &1.into())
    );
}

#[test]
fn a_todo_waits_for_the_tests_that_pass() {
    let fixture = Fixture::new();
    let tests = tests_of(&fixture, STEP);
    let panic = "thread 'x' (1) panicked at src/step4_operate.rs:9:9:\nnot yet implemented: step 4\n";
    fixture.stub_tests(&(results(&tests, &[&tests[0]]) + panic), 101, &[]);
    let out = fixture.learn(&["check", "02/operate"]).out;
    let expected = format!("partly written ({} of {} tests pass)", tests.len() - 1, tests.len());
    assert!(out.contains(&expected), "{out}");
}

#[cfg(unix)]
#[test]
fn the_screen_fills_in_the_count_and_the_scorecard_without_moving_the_verdict() {
    let fixture = failing_slowly();
    let mut t = crate::pty::Terminal::start(&fixture, (120, 40), &["watch", "02/operate"], &[]);
    t.until(&[HEADLINE, "(… of ", "running the other tests", "q quit"]);
    // The keys are the last row of a frame, and only the scorecard's include "back".
    for (shown, has_back) in [("The scorecard will appear", true), ("too slow", false)] {
        t.press("s");
        t.wait_for(shown, |t| {
            let keys = t.rows().pop().unwrap();
            t.text().contains(shown) && keys.ends_with("q quit") && keys.contains("back") == has_back
        });
    }
    let body = |t: &crate::pty::Terminal| t.rows()[1..20].to_vec();
    let before = body(&t);
    release(&fixture);
    t.wait_for("count", |t| !t.text().contains('…') && t.text().contains("tests pass)"));
    assert_eq!(body(&t), before);
    t.press_each(&[("s", "Scorecard")]);
    assert_eq!(attempts(&fixture), 1);
}

#[cfg(unix)]
#[test]
fn the_screen_cancels_the_later_tests_for_enter_a_save_or_the_next_step() {
    let fixture = failing_slowly();
    hold_last_test(&fixture, Stub::Hang);
    // A diagnosis starts with a redraw, so a run that timed out instead of being cancelled would show its count.
    edit_verdicts(&fixture, |report| report.diagnosis_pending = !report.passed);
    let mut t = crate::pty::Terminal::start(&fixture, (120, 40), &["watch", "02/operate"], &[]);
    t.until(&[HEADLINE, "running the other tests"]);
    assert_kills_tests(&fixture, || {
        t.press("\r");
        t.wait_for("second check", |_| fixture.calls() == 2);
    });
    assert_kills_tests(&fixture, || {
        save(&fixture, OPERATE, "// another answer");
        t.wait_for("second attempt", |_| attempts(&fixture) == 2);
    });
    assert_kills_tests(&fixture, || t.press_each(&[("n", "Skipped 02/operate")]));
    assert_eq!(attempts(&fixture), 2);

    t.press("q");
    let output = t.output().replace('\u{a0}', " ");
    // Each row that is drawn is cleared first.
    let rows = output.split("\x1b[2K").flat_map(str::lines);
    let headlines = Vec::from_iter(rows.filter(|row| row.contains("02/operate") && row.contains("tests pass)")));
    let lacks_count = |row: &&str| row.contains("(… of ");
    assert!(
        !headlines.is_empty() && headlines.iter().all(lacks_count),
        "{headlines:#?}"
    );
}
