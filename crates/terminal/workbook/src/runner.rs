//! Runs a step's test executable with limits on its running time and output.

mod pool;
mod printed;
mod process;
mod slots;
mod time_limit;

pub(crate) use pool::Pool;
pub use printed::{Printed, printed_by};

use anyhow::{Context, Result};
use judge::Report;
use std::env;
use std::ffi::OsString;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tempfile::TempDir;

/// Time limit for a step's tests, excluding compilation. It is extended on a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(20);
/// Time limit for tests that also search for the cause of a failure, which takes many more runs.
pub const DIAGNOSIS_TIMEOUT: Duration = Duration::from_secs(120);
/// How much the tests may print before they are killed.
pub const MAX_OUTPUT_BYTES: usize = 64_000_000;
/// How much is retained from each end of an output stream. The processes of one step share it.
pub(crate) const RETAINED_BYTES: usize = 1 << 20;
/// Names the folder in which tests write their verdicts.
const VERDICTS: &str = "DSR_VERDICTS";
/// How often to look at a running test.
const POLL_INTERVAL: Duration = Duration::from_millis(3);

/// The result of running a test executable.
#[derive(Debug, Default)]
pub struct Ran {
    /// Every test ran and passed.
    pub passed: bool,
    /// The process exited by itself, with code 0.
    pub exited_successfully: bool,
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

/// Runs a test executable once, with `settings` added to its environment. Time spent waiting for a CPU extends `timeout`.
///
/// To judge a whole step, use [`crate::step_run`].
pub fn run(
    program: &Path,
    folder: &Path,
    arguments: &[&str],
    settings: &[(&str, String)],
    timeout: Duration,
    stop: &dyn Fn() -> bool,
) -> Result<Ran> {
    let mut pool = Pool::new(vec![test_command(program, folder, arguments, settings)], timeout);
    pool.wait_for_all(stop)?;
    Ok(pool.into_results().remove(0))
}

fn verdict_folder() -> Result<TempDir> {
    TempDir::with_prefix("dsr-verdicts-")
        .with_context(|| cli_support::files::temporary_advice("cannot create a folder for the verdict"))
}

pub(crate) fn test_command(program: &Path, folder: &Path, arguments: &[&str], settings: &[(&str, String)]) -> Command {
    let mut command = Command::new(program);
    command
        .args(arguments)
        .args(["--color", "never"])
        // The test harness would otherwise buffer everything an answer prints, without limit.
        .env("RUST_TEST_NOCAPTURE", "1")
        .envs(settings.iter().cloned())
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

pub(crate) fn kill(child: &mut Child) {
    // The process may already have exited.
    let _ = child.kill();
    let _ = child.wait();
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
