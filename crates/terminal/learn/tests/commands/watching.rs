//! Tests of watch mode without a terminal.

use crate::fixture::{DESIGN, Fixture, Stub};
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

/// A running `cargo learn watch`.
pub(crate) struct Watcher {
    child: Child,
    lines: std::sync::mpsc::Receiver<String>,
    pub(crate) seen: Vec<String>,
}

impl Watcher {
    pub(crate) fn start(fixture: &Fixture, arguments: &[&str]) -> Watcher {
        let mut child = fixture
            .command(fixture.folder.path(), arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let (send, lines) = std::sync::mpsc::channel();
        let out = BufReader::new(child.stdout.take().unwrap());
        std::thread::spawn(move || {
            for line in out.lines().map_while(Result::ok) {
                let _ = send.send(line);
            }
        });
        Watcher { child, lines, seen: Vec::new() }
    }

    /// Waits for a line containing `text`.
    pub(crate) fn until(&mut self, text: &str) {
        let started = Instant::now();
        while started.elapsed() < Duration::from_secs(20) {
            if let Ok(line) = self.lines.recv_timeout(Duration::from_millis(100)) {
                let found = line.contains(text);
                self.seen.push(line);
                if found {
                    return;
                }
            }
        }
        panic!("no {text:?} in {:#?}", self.seen);
    }

    /// What is printed within this time.
    fn within(&mut self, time: Duration) -> Vec<String> {
        std::thread::sleep(time);
        self.lines.try_iter().collect()
    }

    pub(crate) fn type_line(&mut self, line: &str) {
        writeln!(self.child.stdin.as_mut().unwrap(), "{line}").unwrap();
    }

    fn wait_for_exit(mut self) -> i32 {
        let started = Instant::now();
        while started.elapsed() < Duration::from_secs(10) {
            if let Some(status) = self.child.try_wait().unwrap() {
                return status.code().unwrap_or(-1);
            }
            std::thread::sleep(Duration::from_millis(20));
        }
        panic!("it does not end");
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[test]
fn a_watcher_checks_each_save_once() {
    let fixture = Fixture::new();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let mut watcher = Watcher::start(&fixture, &["watch"]);
    watcher.until("Nothing is committed");
    assert_eq!(fixture.calls(), 0);
    fixture.answer("[10, 20]");
    watcher.until("committed: your");
    watcher.until("next: 02/calculate");
    watcher.until("cargo learn check 02/calculate");
    // Committing, touching a file and writing unrelated files do not trigger a check.
    let source = fixture.exercise("src/step2_calculate.rs");
    let text = fs::read_to_string(&source).unwrap();
    fs::write(&source, &text).unwrap();
    for _ in 0..10 {
        let mut log = fs::OpenOptions::new()
            .create(true)
            .append(true)
            .open(fixture.exercise("log.txt"))
            .unwrap();
        writeln!(log, "growing").unwrap();
        std::thread::sleep(Duration::from_millis(50));
    }
    let mut noise = watcher.within(Duration::from_millis(1_500));
    noise.retain(|l| !l.is_empty() && !l.contains("h\u{a0}hint"));
    assert_eq!((fixture.calls(), noise.len()), (1, 0), "{noise:?}");
    // A content change triggers exactly one check.
    fs::write(&source, format!("{text}\n// mine\n")).unwrap();
    watcher.until("next: 02/choose");
    assert_eq!(fixture.calls(), 2);
    watcher.type_line("h");
    watcher.until("02/choose  hint 1 of 3");
    watcher.type_line("l");
    watcher.until("✓ 02/calculate");
    watcher.type_line("");
    watcher.until("next: 02/operate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn survives_a_malformed_worksheet_and_exits_on_ctrl_c() {
    let fixture = Fixture::new();
    let mut watcher = Watcher::start(&fixture, &["watch", "02/predict"]);
    watcher.until("Nothing is committed");
    let good = fixture.sheet();
    fs::write(
        fixture.exercise("worksheet.toml"),
        good.replacen("answer = []", "answer = [1,", 1),
    )
    .unwrap();
    watcher.until("error: ");
    fs::write(fixture.exercise("worksheet.toml"), good).unwrap();
    watcher.until("Nothing is committed");
    #[cfg(unix)]
    {
        use rustix::process::{Pid, Signal, kill_process};
        kill_process(Pid::from_child(&watcher.child), Signal::INT).unwrap();
        assert_eq!(watcher.wait_for_exit(), 0);
    }
}

#[test]
fn keeps_watching_after_checking_all_steps() {
    let fixture = Fixture::new();
    fs::write(fixture.exercise("Cargo.toml"), "").unwrap();
    fixture.build_every_exercise();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let mut watcher = Watcher::start(&fixture, &["watch"]);
    watcher.until("Nothing is committed");
    watcher.type_line("a");
    watcher.until("4 of 5 steps pass, 1 not started");
    // Watch mode reports a cargo failure and keeps running.
    watcher.type_line("a");
    watcher.until("4 of 5 steps pass, 1 not started");
    fixture.stub("cargo", &[Stub::Exit(101)]);
    watcher.type_line("a");
    watcher.until("error: cargo could not build the tests");
    watcher.type_line("l");
    watcher.until("✓ 02/operate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn one_save_is_one_check_however_an_editor_writes() {
    let fixture = Fixture::new();
    fs::write(fixture.path("fake/slow"), "").unwrap();
    fixture.stub_tests("test a ... FAILED\ntest result: FAILED\n", 101, &[]);
    let source = fixture.exercise("src/step4_operate.rs");
    let text = fs::read_to_string(&source).unwrap();
    let mut watcher = Watcher::start(&fixture, &["watch", "02/operate"]);
    // Briefly renaming or truncating the file does not restart the initial check.
    watcher.until("compiling and checking");
    std::thread::sleep(Duration::from_millis(300));
    let away = fixture.exercise("src/step4_operate.rs~");
    let gap = || std::thread::sleep(Duration::from_millis(50));
    fs::rename(&source, &away).unwrap();
    gap();
    fs::write(&source, "").unwrap();
    gap();
    fs::write(&source, &text).unwrap();
    watcher.until("failed without an error message");
    assert_eq!(fixture.calls(), 1, "{:#?}", watcher.seen);
    // One save in several steps while nothing runs.
    let saves = |n: usize| {
        fs::rename(&source, &away).unwrap();
        gap();
        fs::write(&source, "").unwrap();
        gap();
        fs::write(&source, format!("{text}\n// {n}\n")).unwrap();
    };
    let started = Instant::now();
    saves(1);
    watcher.until("failed without an error message");
    // The fake cargo's delay does not count towards the latency.
    assert!(started.elapsed() < Duration::from_millis(3_000));
    assert_eq!(fixture.calls(), 2, "{:#?}", watcher.seen);
    assert!(
        !watcher.seen.iter().any(|l| l.contains("saved again")),
        "{:#?}",
        watcher.seen
    );
    // A second answer during a check is checked, too.
    saves(2);
    watcher.until("compiling and checking");
    std::thread::sleep(Duration::from_millis(200));
    saves(3);
    watcher.until("saved again");
    watcher.until("failed without an error message");
    assert_eq!(fixture.calls(), 4, "{:#?}", watcher.seen);
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn a_save_at_the_end_of_a_passing_check_is_checked() {
    let fixture = Fixture::new();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let source = fixture.exercise("src/step4_operate.rs");
    // The tests save the answer themselves, so the check ends before the next poll.
    let saved = fs::read_to_string(&source).unwrap() + "// saved\n";
    fixture.stub("program", &[Stub::Write(source, saved)]);
    let mut watcher = Watcher::start(&fixture, &["watch", "02/operate"]);
    watcher.until("saved again");
    watcher.until("✓ 02/operate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn key_help_follows_each_task_once() {
    let fixture = Fixture::new();
    let mut watcher = Watcher::start(&fixture, &["watch"]);
    watcher.until("h\u{a0}hint");
    watcher.until("Nothing is committed");
    for step in ["02/calculate", "02/choose"] {
        watcher.type_line("n");
        watcher.until(&format!("cargo learn check {step}"));
        watcher.until("h\u{a0}hint");
        let more = watcher.within(Duration::from_millis(200));
        assert!(!more.iter().any(|l| l.contains("h\u{a0}hint")), "{more:?}");
    }
    watcher.type_line("p");
    watcher.until("cargo learn check 02/calculate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn saving_another_step_switches_to_it() {
    let fixture = Fixture::new();
    fixture.stub_tests("test a ... FAILED\ntest result: FAILED\n", 101, &[]);
    let mut watcher = Watcher::start(&fixture, &["watch", "02/operate"]);
    watcher.until("failed without an error message");
    let source = fixture.exercise("src/step2_calculate.rs");
    let text = fs::read_to_string(&source).unwrap();
    fs::write(&source, format!("{text}\n// mine\n")).unwrap();
    watcher.until("cargo learn check 02/calculate");
    watcher.until("✗ 02/calculate");
    // Watching continues on that step.
    fs::write(&source, format!("{text}\n// mine again\n")).unwrap();
    watcher.until("✗ 02/calculate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
    assert!(fixture.progress().contains("calculate\""), "{}", fixture.progress());
}

#[test]
fn announces_a_completed_design() {
    let fixture = Fixture::new();
    let solved: String = ["predict", "calculate", "choose", "operate"]
        .iter()
        .map(|step| format!("[steps.\"{DESIGN}/{step}\"]\nsolved = \"2026-01-02T03:04:05Z\"\n"))
        .collect();
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    fs::write(fixture.path(".learn/progress.toml"), format!("schema = 1\n{solved}")).unwrap();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    for arguments in [&["watch"][..], &["watch", "02/attack"]] {
        let mut watcher = Watcher::start(&fixture, arguments);
        watcher.until("✓ 02/attack");
        watcher.until("Now take a side in the debate: cargo learn discuss 02");
        watcher.until("Then read the essay: cargo learn debrief 02");
        watcher.until("next: 04/predict");
        watcher.type_line("d");
        watcher.until("cargo learn debrief 02 --a");
        watcher.type_line("q");
        assert_eq!(watcher.wait_for_exit(), 0);
        fs::write(fixture.path(".learn/progress.toml"), format!("schema = 1\n{solved}")).unwrap();
    }
}

#[test]
fn advances_from_a_named_step() {
    let fixture = Fixture::new();
    fixture.answer("[10, 20]");
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    let mut watcher = Watcher::start(&fixture, &["watch", "02/predict"]);
    watcher.until("✓ 02/predict");
    watcher.until("next: 02/calculate");
    watcher.type_line("q");
    assert_eq!(watcher.wait_for_exit(), 0);
}

#[test]
fn a_solved_step_reopens_when_it_fails() {
    let fixture = Fixture::new();
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    assert_eq!(fixture.learn(&["check", "02/operate"]).code, 0);
    let when = fixture.progress();
    fixture.stub_tests("test a ... FAILED\ntest result: FAILED\n", 101, &[]);
    assert_eq!(fixture.learn(&["check", "02/operate"]).code, 1);
    let list = fixture.learn(&["list"]).out;
    let line = list.lines().find(|l| l.contains("02/operate")).unwrap();
    assert!(line.contains("✗") && line.contains("now failing"), "{line}");
    assert!(fixture.learn(&["next"]).out.contains("02/operate"));
    // Passing again restores the original progress.
    fixture.stub_tests("test a ... ok\ntest result: ok\n", 0, &[]);
    assert_eq!(fixture.learn(&["check", "02/operate"]).code, 0);
    assert_eq!(fixture.progress(), when);
}
