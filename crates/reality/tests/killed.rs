//! Tests that a killed check leaves no processes or files behind.
#![cfg(unix)]

use rustix::process::{Pid, Signal, kill_process, test_kill_process_group};
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

/// Polls a condition for up to 20 s, which allows for a heavily loaded machine.
fn within_time(holds: impl Fn() -> bool) -> bool {
    let started = Instant::now();
    while !holds() {
        if started.elapsed() > Duration::from_secs(20) {
            return false;
        }
        thread::sleep(Duration::from_millis(20));
    }
    true
}

/// Finds the janitor process for a directory.
fn janitor_of(folder: &Path) -> Option<Pid> {
    let all = Command::new("ps").args(["-eo", "pid=,args="]).output().ok()?;
    let all = String::from_utf8_lossy(&all.stdout).into_owned();
    let name = format!("janitor {}", folder.display());
    let line = all.lines().find(|line| line.contains(&name))?;
    Pid::from_raw(line.split_whitespace().next()?.parse().ok()?)
}

/// R6 needs no server but its own, so this runs everywhere.
#[test]
#[ignore = "slow: kills the program repeatedly"]
fn a_check_that_is_killed_leaves_neither_process_nor_file() {
    for signal in [Signal::KILL, Signal::INT] {
        let mut check = Command::new(env!("CARGO_BIN_EXE_reality"))
            .args(["run", "R6", "--trials", "1"])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let folder = std::env::temp_dir().join(format!("reality-{}", check.id()));
        // A log file shows that the server has started.
        let works = || std::fs::read_dir(&folder).is_ok_and(|files| files.count() > 0);
        assert!(within_time(works), "the check did not start a server");
        let janitor = janitor_of(&folder).unwrap();
        kill_process(Pid::from_child(&check), signal).unwrap();
        check.wait().unwrap();
        assert!(within_time(|| !folder.exists()), "{} was not deleted", folder.display());
        assert!(
            within_time(|| test_kill_process_group(janitor).is_err()),
            "process group {janitor:?} is still running"
        );
    }
}
