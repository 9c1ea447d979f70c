//! Runs a step's test executable with limits on its running time and output.

mod printed;

pub use printed::{Printed, printed_by};

use anyhow::{Context, Result};
use judge::Report;
use judge::report::SKIP_DIAGNOSIS;
use judge::watchdog::Watchdog;
use std::env;
use std::ffi::OsString;
use std::io::{ErrorKind, Read};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use tempfile::TempDir;

/// Time limit for a step's tests, excluding compilation. It is extended on a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(20);
/// Time limit for tests that also search for the cause of a failure, which takes many more runs.
pub const DIAGNOSIS_TIMEOUT: Duration = Duration::from_secs(120);
/// How much the tests may print before they are killed.
pub const MAX_OUTPUT_BYTES: usize = 64_000_000;
/// How much is retained from each end of an output stream.
pub(crate) const RETAINED_BYTES: usize = 1 << 20;
/// How often to look at a running test.
const POLL_INTERVAL: Duration = Duration::from_millis(3);

/// The result of running a test executable.
#[derive(Debug, Default)]
pub struct Ran {
    /// Every test ran and passed.
    pub passed: bool,
    /// The process was killed for exceeding the time limit or [`MAX_OUTPUT_BYTES`].
    pub timed_out: bool,
    /// The caller cancelled the run.
    pub stopped: bool,
    /// The start and end of standard output, then of standard error.
    pub output: String,
    /// How many bytes the tests printed, including those not retained.
    pub printed: usize,
    /// The verdicts that the tests wrote, with their data.
    pub verdicts: Vec<Report>,
    /// How the process exited, if it did so before its tests finished.
    pub abnormal: Option<String>,
}

/// The cargo that launched this process, or else the one on `PATH`.
pub fn cargo() -> OsString {
    env::var_os("CARGO")
        .filter(|c| !c.is_empty())
        .unwrap_or_else(|| "cargo".into())
}

/// Runs the tests that `arguments` select, only as far as pass or fail. [`crate::verdict::diagnose`] completes a failure.
pub fn run_without_diagnosis(
    program: &Path,
    folder: &Path,
    arguments: &[&str],
    stop: &dyn Fn() -> bool,
) -> Result<Ran> {
    run(
        program,
        folder,
        arguments,
        &[(SKIP_DIAGNOSIS, "1".into())],
        TIMEOUT,
        stop,
    )
}

/// Runs a test executable with `settings` added to its environment. Time spent waiting for a CPU extends `timeout`.
pub fn run(
    program: &Path,
    folder: &Path,
    arguments: &[&str],
    settings: &[(&str, String)],
    timeout: Duration,
    stop: &dyn Fn() -> bool,
) -> Result<Ran> {
    let verdicts = verdict_folder()?;
    let mut child = test_command(program, folder, arguments, verdicts.path())
        .envs(settings.iter().map(|(k, v)| (k, v)))
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot start {}", program.display()))?;
    let printed = Arc::new(AtomicUsize::new(0));
    let readers = [
        drain(child.stdout.take().expect("piped"), Arc::clone(&printed)),
        drain(child.stderr.take().expect("piped"), Arc::clone(&printed)),
    ];
    let watchdog = Watchdog::for_process(child.id(), timeout);
    let mut ran = Ran::default();
    let status = loop {
        if let Some(status) = child.try_wait()? {
            break Some(status);
        }
        ran.timed_out = watchdog.has_expired() || printed.load(Ordering::Relaxed) > MAX_OUTPUT_BYTES;
        ran.stopped = !ran.timed_out && stop();
        if ran.timed_out || ran.stopped {
            kill(&mut child);
            break None;
        }
        thread::sleep(POLL_INTERVAL);
    };
    ran.output = readers
        .into_iter()
        .filter_map(|r| r.join().ok())
        .collect::<Vec<_>>()
        .join("\n");
    ran.printed = printed.load(Ordering::Relaxed);
    ran.verdicts = read_verdicts(verdicts.path());
    // An answer can call `exit(0)`, so the exit code alone proves nothing.
    let summary = summary(&ran.output);
    // Use the summary, because an answer's output can split the per-test lines.
    let all_pass = summary.is_some_and(|l| l.starts_with("test result: ok") && !l.contains(" 0 passed"));
    ran.passed = status.is_some_and(|s| s.success()) && all_pass;
    ran.abnormal = status.filter(|_| summary.is_none()).map(describe_exit);
    Ok(ran)
}

fn verdict_folder() -> Result<TempDir> {
    TempDir::with_prefix("dsr-verdicts-")
        .with_context(|| cli_support::files::temporary_advice("cannot create a folder for the verdict"))
}

fn test_command(program: &Path, folder: &Path, arguments: &[&str], verdicts: &Path) -> Command {
    let mut command = Command::new(program);
    command
        .args(arguments)
        .args(["--color", "never"])
        // The test harness would otherwise buffer everything an answer prints, without limit.
        .env("RUST_TEST_NOCAPTURE", "1")
        .env("DSR_VERDICTS", verdicts)
        .current_dir(folder)
        .stdin(Stdio::null());
    command
}

/// The test harness's final line, if it got that far.
pub(crate) fn summary(output: &str) -> Option<&str> {
    output
        .lines()
        .rfind(|line| line.starts_with("test result: ok") || line.starts_with("test result: FAILED"))
}

fn describe_exit(status: ExitStatus) -> String {
    #[cfg(unix)]
    {
        use std::os::unix::process::ExitStatusExt;
        if let Some(signal) = status.signal() {
            let name = match signal {
                6 => " (aborted, possibly by a stack overflow)",
                9 => " (killed, possibly because it ran out of memory)",
                11 => " (segmentation fault, possibly from a stack overflow)",
                _ => "",
            };
            return format!("was terminated by signal {signal}{name}");
        }
    }
    format!("ended early with {status}")
}

pub(crate) fn kill(child: &mut Child) {
    // The process may already have exited.
    let _ = child.kill();
    let _ = child.wait();
}

/// Reads a pipe until it closes, counting its bytes and retaining only the start and the end.
fn drain(mut pipe: impl Read + Send + 'static, printed: Arc<AtomicUsize>) -> JoinHandle<String> {
    let drop_middle = |bytes: &mut Vec<u8>, above: usize| {
        if bytes.len() > above {
            bytes.drain(RETAINED_BYTES..bytes.len() - RETAINED_BYTES);
        }
    };
    thread::spawn(move || {
        let (mut retained, mut buffer) = (Vec::new(), vec![0; 1 << 16]);
        loop {
            match pipe.read(&mut buffer) {
                Ok(count @ 1..) => {
                    printed.fetch_add(count, Ordering::Relaxed);
                    retained.extend_from_slice(&buffer[..count]);
                    drop_middle(&mut retained, 4 * RETAINED_BYTES);
                }
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Ok(0) | Err(_) => break,
            }
        }
        drop_middle(&mut retained, 2 * RETAINED_BYTES);
        String::from_utf8_lossy(&retained).into_owned()
    })
}

fn read_verdicts(folder: &Path) -> Vec<Report> {
    let mut files: Vec<_> = std::fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|e| e.path())
        .collect();
    files.sort();
    // Skip verdicts that were truncated when the process was killed.
    files
        .iter()
        .filter_map(|f| serde_json::from_slice(&std::fs::read(f).ok()?).ok())
        .collect()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn an_endless_program_times_out() {
        let here = env::temp_dir();
        let sh = Path::new("/bin/sh");
        let run = |script: &str, timeout| run(sh, &here, &["-c", script], &[], timeout, &|| false).unwrap();
        let ran = run("while :; do :; done", Duration::from_millis(200));
        assert!(ran.timed_out && !ran.passed);
        let ran = run(
            "echo 'test a ... ok'; echo 'test result: ok. 1 passed'; echo '{' > $DSR_VERDICTS/broken.json",
            TIMEOUT,
        );
        assert!(ran.passed && ran.verdicts.is_empty());
        let ran = run("printf 'test a ... said\\nok\\ntest result: ok. 10 passed'", TIMEOUT);
        assert!(ran.passed, "as on one processor");
        let ran = run("echo 'test result: ok. 0 passed'", TIMEOUT);
        assert!(!ran.passed, "a program without tests proves nothing");
        let ran = run("echo 'test a ... ok'; exit 0", TIMEOUT);
        assert!(!ran.passed && ran.abnormal.is_some(), "an answer may end the process");
        let ran = run("kill -6 $$", TIMEOUT);
        assert!(ran.abnormal.unwrap().contains("signal 6"));
    }

    #[test]
    fn long_output_is_truncated_but_keeps_the_summary() {
        let ran = run(
            Path::new("/bin/sh"),
            &env::temp_dir(),
            &[
                "-c",
                "head -c 3000000 /dev/zero | tr '\\0' x; echo; echo 'test result: ok. 1 passed'",
            ],
            &[],
            TIMEOUT,
            &|| false,
        )
        .unwrap();
        assert!(ran.passed);
        assert!(ran.output.len() <= 2 * RETAINED_BYTES + 1);
    }
}
