//! Tests that a killed check leaves no processes or files behind.
#![cfg(unix)]

use rustix::process::{Pid, Signal, kill_process};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

/// Polls a condition for up to 3 minutes, which allows for a heavily loaded machine.
fn within_time(holds: impl Fn() -> bool) -> bool {
    let started = Instant::now();
    while !holds() {
        if started.elapsed() > Duration::from_secs(180) {
            return false;
        }
        thread::sleep(Duration::from_millis(20));
    }
    true
}

fn run(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_reality"));
    command.arg("run").args(arguments);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command
}

fn folder_of(check: &Child) -> PathBuf {
    std::env::temp_dir().join(format!("reality-{}", check.id()))
}

fn output(program: &str, arguments: &[&str]) -> String {
    String::from_utf8(Command::new(program).args(arguments).output().unwrap().stdout).unwrap()
}

fn descendants(parent: u32) -> Vec<String> {
    let children = output("pgrep", &["-P", &parent.to_string()]);
    let family = |child: &str| [vec![child.to_string()], descendants(child.parse().unwrap())].concat();
    children.lines().flat_map(family).collect()
}

fn assert_cleaned_up(folder: &Path, processes: &[String]) {
    assert!(within_time(|| !folder.exists()), "{} was not deleted", folder.display());
    let states = || output("ps", &["-o", "stat=,args=", "-p", &processes.join(",")]);
    let all_exited = || states().lines().all(|line| line.trim_start().starts_with('Z'));
    assert!(within_time(all_exited), "still running:\n{}", states());
}

/// R6 needs no server but its own, so this runs everywhere.
#[test]
#[ignore = "slow: kills the program repeatedly"]
fn a_check_that_is_killed_leaves_neither_process_nor_file() {
    for signal in [Signal::KILL, Signal::INT] {
        let mut check = run(&["R6", "--trials", "1"]).spawn().unwrap();
        let folder = folder_of(&check);
        // A log file shows that the server has started.
        let started = within_time(|| fs::read_dir(&folder).is_ok_and(|files| files.count() > 0));
        let processes = descendants(check.id());
        kill_process(Pid::from_child(&check), signal).unwrap();
        check.wait().unwrap();
        assert!(started, "the check did not start a server");
        assert_cleaned_up(&folder, &processes);
    }
}

/// PostgreSQL's children leave its process group, and they are stopped during the copy, so they can't exit unaided.
#[test]
#[ignore = "needs Linux, root and PostgreSQL"]
fn nightly_an_interrupted_power_cut_leaves_no_process_device_or_file() {
    // A `cp` that hangs holds the check in the middle of the cut.
    let shims = Path::new(env!("CARGO_TARGET_TMPDIR")).join("hanging-cp");
    fs::create_dir_all(&shims).unwrap();
    fs::write(shims.join("cp"), "#!/bin/sh\n: > \"$3\"\nexec sleep 600\n").unwrap();
    fs::set_permissions(shims.join("cp"), fs::Permissions::from_mode(0o755)).unwrap();
    // Like a Debian user's PATH, this one has no `sbin` folders.
    let own_path = std::env::var("PATH").unwrap();
    let folders: Vec<&str> = own_path.split(':').filter(|folder| !folder.ends_with("sbin")).collect();
    let path = format!("{}:{}", shims.display(), folders.join(":"));
    for signal in [Signal::KILL, Signal::INT] {
        let mut check = run(&["R8", "--power-cut", "--only", "postgresql"])
            .env("PATH", &path)
            .spawn()
            .unwrap();
        let folder = folder_of(&check);
        let pattern = folder.join("server").display().to_string();
        let attached = || output("losetup", &["--all"]).contains(&pattern);
        let cutting = within_time(|| folder.join("server.copy").exists());
        let (was_attached, processes) = (attached(), descendants(check.id()));
        let mounts = fs::read_to_string("/proc/self/mounts").unwrap();
        kill_process(Pid::from_child(&check), signal).unwrap();
        check.wait().unwrap();
        assert!(cutting && was_attached, "the check did not reach the power cut");
        assert!(!mounts.contains(&pattern), "the mount was visible outside the check");
        assert_cleaned_up(&folder, &processes);
        assert!(!attached(), "the loop device is still attached");
    }
    // The folder belongs to root, so it would make `cargo clean` fail.
    fs::remove_dir_all(shims).unwrap();
}
