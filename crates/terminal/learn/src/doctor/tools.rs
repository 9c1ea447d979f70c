//! Checks the toolchain: rustc, cargo, the linker and downloaded dependencies.

use super::Diagnosis;
use crate::check::Session;
use cli_support::files::TEMPORARY_VARIABLE;
use std::env;
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::thread;
use std::time::{Duration, Instant};
use workbook::runner;

/// The minimum supported Rust version.
const MIN_RUST_VERSION: &str = env!("CARGO_PKG_RUST_VERSION");
/// Time limit for each tool.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Checks the versions of rustc and cargo.
pub(super) fn rust(session: &Session) -> Diagnosis {
    let about = "Rust";
    let mut found = Vec::new();
    for (name, program) in [("rustc", rustc()), ("cargo", runner::cargo())] {
        let mut command = Command::new(program);
        command.arg("--version").current_dir(&session.workspace.root);
        let Ok(output) = run_tool(&mut command) else {
            return Diagnosis::bad(
                about,
                format!("{name} cannot be started"),
                "install Rust: https://rustup.rs",
            );
        };
        let output = String::from_utf8_lossy(&output.stdout);
        let Some(version) = output.split_whitespace().nth(1) else {
            return Diagnosis::bad(
                about,
                format!("{name} did not report its version"),
                "rustup update stable",
            );
        };
        if !at_least(version, MIN_RUST_VERSION) {
            return Diagnosis::bad(
                about,
                format!("{name} is {version}; {MIN_RUST_VERSION} or newer is required"),
                "rustup update stable",
            );
        }
        found.push(format!("{name} {version}"));
    }
    Diagnosis::good(
        about,
        format!("{} ({MIN_RUST_VERSION} or newer is required)", found.join(", ")),
    )
}

/// Compares versions numerically, ignoring suffixes such as `-nightly`.
fn at_least(version: &str, oldest: &str) -> bool {
    let numbers = |v: &str| -> Vec<u32> {
        let v = v.split('-').next().unwrap_or(v);
        v.split('.').map(|n| n.parse().unwrap_or(0)).collect()
    };
    let (have, need) = (numbers(version), numbers(oldest));
    (0..3)
        .map(|i| have.get(i).unwrap_or(&0).cmp(need.get(i).unwrap_or(&0)))
        .find(|o| o.is_ne())
        != Some(std::cmp::Ordering::Less)
}

/// Checks the linker by building a trivial program.
pub(super) fn linker() -> Diagnosis {
    let about = "linker";
    let fix = if cfg!(windows) {
        "install the Visual Studio Build Tools with “Desktop development with C++”: https://visualstudio.microsoft.com/visual-cpp-build-tools/"
    } else if cfg!(target_os = "macos") {
        "xcode-select --install"
    } else {
        "install a C compiler, for example: sudo apt install build-essential"
    };
    let folder = match tempfile::Builder::new().prefix("dsr-doctor-").tempdir() {
        Ok(folder) => folder,
        Err(e) => {
            return Diagnosis::bad(
                about,
                format!("not tested, because {} is not writable: {e}", env::temp_dir().display()),
                format!("free up space there, or set {TEMPORARY_VARIABLE} to another folder"),
            );
        }
    };
    let source = folder.path().join("hello.rs");
    if let Err(e) = fs::write(&source, "fn main() {}\n") {
        return Diagnosis::bad(
            about,
            format!("not tested: {e}"),
            "free up space in the temporary folder",
        );
    }
    let mut command = Command::new(rustc());
    command
        .args(["--edition", "2024", "-o"])
        .arg(folder.path().join("hello.exe"))
        .arg(source);
    match run_tool(command.current_dir(folder.path())) {
        Ok(done) if done.status.success() => Diagnosis::good(about, "compiled and linked a test program"),
        Ok(done) => {
            let output = String::from_utf8_lossy(&done.stderr);
            let why = output
                .lines()
                .find(|l| l.starts_with("error"))
                .unwrap_or("rustc failed without an error message");
            Diagnosis::bad(about, why, fix)
        }
        Err(why) => Diagnosis::bad(about, why, fix),
    }
}

/// Reports another cargo process that holds the build lock.
pub(super) fn other_cargo() -> Vec<Diagnosis> {
    let Some(target) = target_folder() else {
        return Vec::new();
    };
    if is_locked(&target.join("debug")) {
        return vec![Diagnosis::note(
            "cargo",
            format!(
                "another cargo process is using {}; checks will wait until it finishes",
                target.display()
            ),
            "if it is your editor's, use .vscode/settings.json, which gives rust-analyzer its own target folder",
        )];
    }
    Vec::new()
}

/// Whether a build directory is locked.
fn is_locked(folder: &Path) -> bool {
    [".cargo-lock", ".cargo-build-lock"].iter().any(|name| {
        // Open read-only to avoid creating the lock file.
        let file = File::open(folder.join(name));
        file.is_ok_and(|f| matches!(f.try_lock(), Err(TryLockError::WouldBlock)))
    })
}

/// Checks that all dependencies for this platform are downloaded.
pub(super) fn crates(session: &Session) -> Diagnosis {
    let about = "downloads";
    let mut command = Command::new(runner::cargo());
    command
        .args(["fetch", "--locked", "--offline", "--quiet", "--target", "host-tuple"])
        .current_dir(&session.workspace.root);
    match run_tool(&mut command) {
        Ok(done) if done.status.success() => {
            Diagnosis::good(about, "all dependencies are downloaded, so you can work offline")
        }
        Ok(done) => {
            let output = String::from_utf8_lossy(&done.stderr);
            let why = output
                .lines()
                .find(|l| l.starts_with("error"))
                .unwrap_or("cargo failed without an error message");
            Diagnosis::note(
                about,
                format!("some dependencies are missing ({why})"),
                "run `cargo fetch --locked` while you are online. Behind a proxy, set HTTPS_PROXY first",
            )
        }
        Err(why) => Diagnosis::note(about, why, "try again later, or run: cargo fetch --locked --offline"),
    }
}

/// The target directory that contains this executable.
pub(super) fn target_folder() -> Option<PathBuf> {
    let program = env::current_exe().ok()?;
    Some(program.parent()?.parent()?.to_owned())
}

fn rustc() -> std::ffi::OsString {
    env::var_os("RUSTC")
        .filter(|r| !r.is_empty())
        .unwrap_or_else(|| "rustc".into())
}

/// Runs a tool with a timeout. Its output must fit in the pipe buffer.
fn run_tool(command: &mut Command) -> Result<Output, String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let started = Instant::now();
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .map_err(|e| format!("{name} cannot be started: {e}"))?;
    while child.try_wait().map_err(|e| e.to_string())?.is_none() {
        if started.elapsed() > TIMEOUT {
            let _ = child.kill();
            let _ = child.wait();
            return Err(format!("{name} did not respond within {} s", TIMEOUT.as_secs()));
        }
        thread::sleep(Duration::from_millis(5));
    }
    child.wait_with_output().map_err(|e| e.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_by_number() {
        for (version, new_enough) in [
            ("1.95.0", true),
            ("1.95.0-nightly", true),
            ("1.100.0", true),
            ("2.0.0", true),
            ("1.94.9", false),
            ("1.9.5", false),
            ("", false),
        ] {
            assert_eq!(at_least(version, "1.95"), new_enough, "{version}");
        }
    }

    #[test]
    fn a_held_lock_is_seen() {
        let folder = tempfile::tempdir().unwrap();
        assert!(!is_locked(folder.path()));
        let held = File::create(folder.path().join(".cargo-lock")).unwrap();
        assert!(!is_locked(folder.path()));
        held.lock().unwrap();
        assert!(is_locked(folder.path()));
        // Unlock explicitly: a child forked by another test shares the descriptor until it calls exec.
        held.unlock().unwrap();
        assert!(!is_locked(folder.path()));
    }

    #[test]
    fn reports_a_missing_tool() {
        let why = run_tool(&mut Command::new("no-such-tool-here")).unwrap_err();
        assert!(why.contains("no-such-tool-here cannot be started"), "{why}");
    }
}
