//! Controls a server process with signals: pause, resume and kill.

use super::{Unfit, tree};
use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};
use std::fs;
use std::path::PathBuf;
use std::process::{Child, ChildStdout};
use std::thread;
use std::time::{Duration, Instant};

/// Generous, because RabbitMQ starts slowly on a busy machine.
const STARTUP: Duration = Duration::from_secs(300);

/// A child process that is killed on drop, with its descendants.
#[derive(Debug)]
pub(crate) struct Server {
    pub(super) name: String,
    pub(super) child: Child,
    pub(super) log: PathBuf,
}

impl Server {
    /// Polls until the server responds.
    ///
    /// # Errors
    /// If it exits or doesn't respond in time. The error includes its last log line.
    pub(crate) fn ready(&mut self, answers: impl Fn() -> bool) -> Result<()> {
        self.ready_within(STARTUP, answers)
    }

    fn ready_within(&mut self, limit: Duration, answers: impl Fn() -> bool) -> Result<()> {
        let started = Instant::now();
        loop {
            let answered = answers();
            // If our process has exited, the response came from another server.
            let ended = self.child.try_wait()?.is_some();
            if answered && !ended {
                return Ok(());
            }
            if ended || started.elapsed() > limit {
                let how = if ended {
                    "exited during startup".into()
                } else {
                    format!("did not respond within {} s", limit.as_secs())
                };
                return Err(Unfit(format!("{} {how}. Last log line: {}", self.name, self.last_log_line())).into());
            }
            thread::sleep(Duration::from_millis(10));
        }
    }

    pub(super) fn last_log_line(&self) -> String {
        let log = fs::read(&self.log).unwrap_or_default();
        let log = String::from_utf8_lossy(&log);
        let last = log.lines().rfind(|l| !l.trim().is_empty()).unwrap_or("(log is empty)");
        last.trim_end_matches('.').into()
    }

    /// The process's id, unless it has exited, after which the id may belong to another process.
    fn running(&mut self) -> Option<Pid> {
        matches!(self.child.try_wait(), Ok(None)).then(|| Pid::from_child(&self.child))
    }

    /// Lists the servers' processes. Call this before a workload whose last write they must not have time to save.
    pub(crate) fn processes<'a>(servers: impl IntoIterator<Item = &'a mut Server>) -> tree::Processes {
        tree::Processes::of(servers.into_iter().filter_map(Server::running).collect())
    }

    /// Sends SIGSTOP to the process and its descendants, so that none of them writes anything more.
    pub(super) fn freeze(&mut self) {
        if let Some(root) = self.running() {
            tree::stop(root);
        }
    }

    fn signal(&self, signal: Signal) -> Result<()> {
        let pid = Pid::from_child(&self.child);
        kill_process(pid, signal).with_context(|| format!("cannot send a signal to {}", self.name))
    }

    /// Sends SIGSTOP, to simulate a GC or VM pause.
    pub(crate) fn pause(&self) -> Result<()> {
        self.signal(Signal::STOP)
    }

    /// Sends SIGCONT.
    pub(crate) fn resume(&self) -> Result<()> {
        self.signal(Signal::CONT)
    }

    /// Sends SIGKILL, to simulate a crash.
    pub(crate) fn kill(&mut self) -> Result<()> {
        self.child
            .kill()
            .with_context(|| format!("cannot kill {}", self.name))?;
        self.child.wait()?;
        Ok(())
    }

    /// Takes the process's standard output, if it was piped.
    pub(crate) fn stdout(&mut self) -> Option<ChildStdout> {
        self.child.stdout.take()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if let Some(root) = self.running() {
            tree::kill(&[root]);
        }
        let _ = self.kill();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::Busy;
    use crate::run::Outcome;
    use std::process::Command;

    #[test]
    fn a_server_that_never_answers_is_not_blamed_on_a_busy_machine() {
        let child = Command::new("sleep").arg("600").spawn().unwrap();
        let mut server = Server { name: "redis".into(), child, log: PathBuf::new() };
        let error = server.ready_within(Duration::ZERO, || false).unwrap_err();
        assert!(error.to_string().starts_with("redis did not respond within"), "{error}");
        // `cargo xtask ci` excuses exit code 3, and no other.
        let exit_code = |error| Outcome::of(&error).map(Outcome::exit_code);
        assert_eq!(exit_code(error), Some(4));
        assert_eq!(exit_code(Busy("the leader changed".into()).into()), Some(3));
    }
}
