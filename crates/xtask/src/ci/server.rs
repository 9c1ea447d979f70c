//! Runs one of the project's web servers on a free loopback port for the duration of a check.

use anyhow::{Result, bail, ensure};
use regex::Regex;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, thread};
use xshell::{Cmd, Shell, cmd};

/// Long enough for a cold build.
const START_TIMEOUT: Duration = Duration::from_secs(1200);
const STOP_TIMEOUT: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// A running server, killed on drop.
pub(super) struct Server {
    process: Child,
    pub(super) url: String,
}

impl Server {
    /// Runs `command --port 0` and waits for it to print its URL.
    pub(super) fn start(command: Cmd) -> Result<Self> {
        println!("$ {command}");
        let log = tempfile::NamedTempFile::new()?;
        let process = Command::from(command.args(["--port", "0"]))
            .stdin(Stdio::null())
            .stdout(log.as_file().try_clone()?)
            .stderr(log.as_file().try_clone()?)
            .spawn()?;
        let mut server = Self { process, url: String::new() };
        let (url, started) = (Regex::new(r"(http://127\.0\.0\.1:\d+)\D")?, Instant::now());
        loop {
            let exited = server.process.try_wait()?.is_some();
            let output = String::from_utf8_lossy(&fs::read(log.path())?).into_owned();
            ensure!(
                !exited && started.elapsed() < START_TIMEOUT,
                "{output}\nthe server did not start"
            );
            if let Some(found) = url.captures(&output) {
                println!("serving after {} s", started.elapsed().as_secs());
                server.url = found[1].into();
                return Ok(server);
            }
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Fetches a page, which must exist and not be empty.
    pub(super) fn get(&self, sh: &Shell, path: &str) -> Result<String> {
        let url = &self.url;
        let page = cmd!(
            sh,
            "curl --fail --silent --show-error --noproxy 127.0.0.1 --max-time 20 {url}/{path}"
        )
        .read()?;
        ensure!(!page.is_empty(), "{url}/{path} is empty");
        Ok(page)
    }

    /// Checks that Ctrl-C stops the server promptly and successfully.
    pub(super) fn interrupt(mut self, sh: &Shell) -> Result<()> {
        cmd!(sh, "sh -c")
            .arg(format!("kill -INT {}", self.process.id()))
            .run()?;
        let started = Instant::now();
        while started.elapsed() < STOP_TIMEOUT {
            if let Some(status) = self.process.try_wait()? {
                ensure!(status.success(), "the server did not stop cleanly ({status})");
                return Ok(());
            }
            thread::sleep(POLL_INTERVAL);
        }
        bail!("the server ignored Ctrl-C")
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
