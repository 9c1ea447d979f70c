//! `cargo xtask ci` and `cargo xtask nightly`: run the steps listed in [`plan`] and summarise the results.
//!
//! Each step runs in a child process with its own log, so steps can overlap and a failure doesn't stop the others.
//! A check that cannot run prints a line that starts with `SKIPPED`, one that needs a second attempt prints `RETRIED`,
//! and one that leaves work for a maintainer prints `NOTICE`. The summary repeats these, instead of reporting a plain pass.

mod book;
mod browser;
mod changed;
mod coverage;
mod examples;
mod exercises;
mod expect;
mod export;
mod folder;
mod generated;
mod install;
mod links;
mod lint;
mod newer_rust;
mod outdated;
mod parity;
mod plan;
mod platforms;
mod reality;
pub(crate) mod sandbox;
mod scheduler;
mod server;
mod step_runner;
mod template;
mod testing;
mod traces;
mod upgrade;

pub(crate) use plan::Suite;

use crate::repo;
use anyhow::{Context, Result, ensure};
use cli_support::Outcome;
use scheduler::{Status, Step};
use std::env;
use std::fs::{self, File};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use xshell::Shell;

const SKIPPED: &str = "SKIPPED";
const RETRIED: &str = "RETRIED";
const NOTICE: &str = "NOTICE";
const PANIC: &str = "panicked at";

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Parts such as `lint`, or single steps such as `lint/clippy` [default: all]
    #[arg(value_name = "PART")]
    parts: Vec<String>,
    /// List the selected steps without running them
    #[arg(long)]
    list: bool,
    /// Skip the steps' prerequisites, reusing the labs and the book from an earlier run
    #[arg(long)]
    no_deps: bool,
    /// Number of steps to run concurrently
    #[arg(short, long, value_name = "N", default_value = "2")]
    jobs: NonZeroUsize,
    /// Run one step in this process; used for the child processes
    #[arg(long, hide = true)]
    in_process: Option<String>,
}

impl Args {
    pub(crate) fn quick(self) -> Self {
        Self { parts: plan::QUICK.iter().map(|&name| name.into()).collect(), ..self }
    }
}

pub(crate) fn run(sh: &Shell, suite: Suite, args: &Args) -> Result<Outcome> {
    let steps = plan::steps(sh, suite)?;
    if let Some(name) = &args.in_process {
        let step = steps.iter().find(|step| step.name == *name).context("unknown step")?;
        (step.action)(sh)?;
        return Ok(Outcome::Done);
    }
    let steps = scheduler::select(&steps, &args.parts, !args.no_deps)?;
    if args.list {
        for step in steps {
            println!("{}", step.name);
        }
        return Ok(Outcome::Done);
    }

    let logs = sh.create_dir(output_dir(sh).join("logs"))?;
    // Steps rebuild the workspace, which replaces the running executable.
    let private = tempfile::tempdir_in(output_dir(sh))?;
    let program = private.path().join("xtask").with_extension(env::consts::EXE_EXTENSION);
    sh.copy_file(env::current_exe()?, &program)?;
    println!("Logs: {}", logs.display());
    let runner = Runner { program, suite, root: sh.current_dir(), logs, started: Instant::now() };
    let statuses = scheduler::run(&steps, args.jobs.get(), |step| runner.run(step));
    Ok(runner.summarise(&steps, &statuses))
}

/// Where steps leave their logs and the files that later steps use.
fn output_dir(sh: &Shell) -> PathBuf {
    repo::target_dir(sh).join("ci")
}

struct Runner {
    program: PathBuf,
    suite: Suite,
    root: PathBuf,
    logs: PathBuf,
    started: Instant,
}

impl Runner {
    fn log_path(&self, step: &Step) -> PathBuf {
        self.logs.join(step.name.replace('/', "-")).with_extension("log")
    }

    fn elapsed(&self) -> String {
        let seconds = self.started.elapsed().as_secs();
        format!("{:02}:{:02}", seconds / 60, seconds % 60)
    }

    fn run(&self, step: &Step) -> Status {
        println!("[{}] {} started", self.elapsed(), step.name);
        let started = Instant::now();
        let (status, details) = match self.spawn(step) {
            Ok(()) => match caveats(&self.log_path(step)) {
                reasons if reasons.is_empty() => (Status::Passed(started.elapsed()), excerpt(&self.log_path(step), 2)),
                reasons if reasons.contains(RETRIED) => (Status::Flaky(started.elapsed()), reasons),
                reasons if reasons.contains(SKIPPED) => (Status::Skipped(started.elapsed()), reasons),
                reasons => (Status::Notice(started.elapsed()), reasons),
            },
            Err(error) => (
                Status::Failed(started.elapsed()),
                format!("{}    {error:#}\n", excerpt(&self.log_path(step), 200)),
            ),
        };
        print!("[{}] {} {status}\n{details}", self.elapsed(), step.name);
        status
    }

    /// The test harness's own results, if this step ran tests.
    fn test_report(&self, step: &Step) -> Option<String> {
        let log = step.name.starts_with("test/").then(|| read_log(&self.log_path(step)))?;
        Some(testing::report(&log)).filter(|report| !report.is_empty())
    }

    fn spawn(&self, step: &Step) -> Result<()> {
        let log = File::create(self.log_path(step))?;
        let status = Command::new(&self.program)
            .args([self.suite.command(), "--in-process", &step.name])
            .current_dir(&self.root)
            .envs([("CI", "true"), ("CARGO_TERM_COLOR", "never")])
            // These two would change what the exercises' tests print.
            .env_remove("RUST_BACKTRACE")
            .env_remove("DSR_VERDICTS")
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .status()?;
        ensure!(status.success(), "{status}");
        Ok(())
    }

    /// Prints the test results and every step's result, and then repeats the failures, so that a truncated log still shows them.
    fn summarise(&self, steps: &[&Step], statuses: &[Status]) -> Outcome {
        for report in steps.iter().filter_map(|step| self.test_report(step)) {
            print!("\n{report}");
        }
        println!("\nSummary after {}", self.elapsed());
        for (step, status) in steps.iter().zip(statuses) {
            println!("  {:<28}{status}", step.name);
            if let Status::Notice(_) | Status::Skipped(_) | Status::Flaky(_) = status {
                let caveats = caveats(&self.log_path(step));
                print!("{caveats}");
                if env::var_os("GITHUB_ACTIONS").is_some() {
                    print!("{}", github_annotations(&caveats));
                }
            }
        }
        let mut rerun = Vec::new();
        for (step, status) in steps.iter().zip(statuses) {
            if let Status::Failed(_) = status {
                let log = self.log_path(step);
                print!(
                    "\n{} failed; the full log is {}\n{}",
                    step.name,
                    log.display(),
                    excerpt(&log, 20)
                );
            }
            if !status.is_ok() {
                rerun.push(step.name.as_str());
            }
        }
        if rerun.is_empty() {
            return Outcome::Done;
        }
        println!(
            "\nTo rerun: cargo xtask {} --no-deps {}",
            self.suite.command(),
            rerun.join(" ")
        );
        Outcome::Failed
    }
}

fn read_log(log: &Path) -> String {
    String::from_utf8_lossy(&fs::read(log).unwrap_or_default()).into()
}

/// The lines of a log that report a skipped or retried check, or a notice.
fn caveats(log: &Path) -> String {
    let text = read_log(log);
    let reasons = text
        .lines()
        .filter(|line| [SKIPPED, RETRIED, NOTICE].iter().any(|word| line.starts_with(word)));
    reasons.map(|line| format!("    {line}\n")).collect()
}

/// Repeats the notices as annotations, because nobody opens the log of a job that passed.
fn github_annotations(caveats: &str) -> String {
    let notices = caveats.lines().filter_map(|line| line.trim().strip_prefix(NOTICE));
    notices.map(|text| format!("::notice::{}\n", text.trim())).collect()
}

/// The last `count` lines of a log, preceded by up to `count` earlier lines that report an error.
/// A panic's message is on the line after its location.
fn excerpt(log: &Path, count: usize) -> String {
    let text = read_log(log);
    let lines: Vec<_> = text.trim_end().lines().collect();
    let (earlier, tail) = lines.split_at(lines.len().saturating_sub(count));
    let markers = ["✗", "error:", "error[", PANIC, "FAILED"];
    let follows_panic = |index: usize| index > 0 && earlier[index - 1].contains(PANIC);
    let errors = earlier
        .iter()
        .enumerate()
        .filter(|&(index, line)| follows_panic(index) || markers.iter().any(|marker| line.contains(marker)))
        .map(|(_, line)| line);
    errors
        .take(count)
        .chain(tail)
        .map(|line| format!("    {line:.400}\n"))
        .collect()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_skip_or_retry_is_neither_a_pass_nor_a_way_to_hide_a_failure() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().to_owned();
        // The runner starts `sh ci …`, which reads the script from the file `ci`.
        let runner =
            Runner { program: "sh".into(), suite: Suite::Ci, logs: root.clone(), root, started: Instant::now() };
        let status_of = |script| {
            fs::write(runner.root.join("ci"), script).unwrap();
            runner.run(&Step::new("step", |_| Ok(())))
        };
        assert!(matches!(status_of("echo nothing was SKIPPED"), Status::Passed(_)));
        assert!(matches!(
            status_of("echo SKIPPED R1; echo R2 passed"),
            Status::Skipped(_)
        ));
        assert!(matches!(status_of("echo SKIPPED R1; false"), Status::Failed(_)));
        assert!(matches!(
            status_of("echo SKIPPED R1; echo RETRIED R2"),
            Status::Flaky(_)
        ));
        assert!(matches!(status_of("echo RETRIED R1; false"), Status::Failed(_)));
        let notice = status_of("echo NOTICE 04 is stale");
        assert!(matches!(notice, Status::Notice(_)) && notice.is_ok());
        assert!(matches!(status_of("echo NOTICE 04 is stale; false"), Status::Failed(_)));
    }

    #[test]
    fn an_excerpt_has_a_failed_assertions_message() {
        let log = tempfile::NamedTempFile::new().unwrap();
        fs::write(
            &log,
            "ok\nthread 'a' panicked at a.rs:1:\nadd it to RELEASES\nok\nx\ny\n",
        )
        .unwrap();
        let expected = "    thread 'a' panicked at a.rs:1:\n    add it to RELEASES\n    x\n    y\n";
        assert_eq!(excerpt(log.path(), 2), expected);
    }

    #[test]
    fn only_notices_become_annotations() {
        let caveats = "    SKIPPED R1\n    NOTICE 04 is stale\n";
        assert_eq!(github_annotations(caveats), "::notice::04 is stale\n");
    }
}
