//! Spawns a check's servers in a temporary directory and allocates their ports.

use super::Unfit;
use super::client::Client;
use super::janitor::Janitor;
use super::server::Server;
use anyhow::{Context, Result, bail, ensure};
use std::fs::File;
use std::io::ErrorKind;
use std::net::TcpListener;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

/// A temporary directory and a process group, both cleaned up by a [`Janitor`].
#[derive(Debug)]
pub(crate) struct Host {
    janitor: Janitor,
    number: AtomicU32,
}

impl Host {
    /// Creates the directory and starts the janitor.
    pub(crate) fn new() -> Result<Host> {
        Ok(Host { janitor: Janitor::start()?, number: AtomicU32::new(0) })
    }

    /// A path below the folder.
    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.janitor.folder().join(name)
    }

    /// Its folder.
    pub(crate) fn folder(&self) -> &Path {
        self.janitor.folder()
    }

    /// Starts a server, with its output in a log file.
    pub(crate) fn start(&self, name: &str, command: &mut Command) -> Result<Server> {
        let log = self.log(name);
        let out = File::create(&log)?;
        command.stdout(out.try_clone()?);
        self.spawn(name, command.stdin(Stdio::null()).stderr(out), log)
    }

    /// Starts a client program.
    pub(crate) fn start_client(&self, name: &str, command: &mut Command) -> Result<Client> {
        let log = self.log(name);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        Client::new(self.spawn(name, command.stderr(File::create(&log)?), log)?)
    }

    /// Runs a program to completion. After an interrupt, the janitor kills it before it cleans up.
    pub(crate) fn run(&self, command: &mut Command) -> Result<()> {
        let program = Path::new(command.get_program()).file_name().unwrap_or_default();
        let name = program.to_string_lossy().into_owned();
        let mut process = self.start(&name, command)?;
        ensure!(
            process.child.wait()?.success(),
            "{name} failed. Last log line: {}",
            process.last_log_line()
        );
        Ok(())
    }

    /// Runs a hidden subcommand of this executable, with its standard output piped.
    pub(crate) fn start_subcommand(&self, words: &[&str]) -> Result<Server> {
        let log = self.log(words[0]);
        let mut command = Command::new(std::env::current_exe()?);
        command.args(words).stdout(Stdio::piped()).stderr(File::create(&log)?);
        self.spawn(words[0], command.stdin(Stdio::null()), log)
    }

    fn log(&self, name: &str) -> PathBuf {
        let number = self.number.fetch_add(1, Ordering::Relaxed);
        self.path(&format!("{name}-{number}.log"))
    }

    fn spawn(&self, name: &str, command: &mut Command, log: PathBuf) -> Result<Server> {
        let child = match command.process_group(self.janitor.group()).spawn() {
            Err(error) if error.kind() == ErrorKind::PermissionDenied => bail!(Unfit(format!(
                "cannot run {}: {error}. When started as root, the check runs it as an ordinary user, who must be able to read it",
                command.get_program().display()
            ))),
            child => child.with_context(|| format!("cannot start {name}"))?,
        };
        Ok(Server { name: name.into(), child, log })
    }
}

/// Returns an unused loopback port that this process has not handed out before.
///
/// It is below the ephemeral range (32768 and up), so an outgoing connection can't take it before the server binds.
pub(crate) fn free_port() -> Result<u16> {
    const FIRST: u32 = 20_000;
    const PORTS: u32 = 12_000;
    static GIVEN: AtomicU32 = AtomicU32::new(0);
    // Offset by process id, so that concurrent runs rarely collide.
    let own = std::process::id().wrapping_mul(97);
    for _ in 0..PORTS {
        let next = own.wrapping_add(GIVEN.fetch_add(1, Ordering::Relaxed)) % PORTS;
        let port = (FIRST + next) as u16;
        if TcpListener::bind(("127.0.0.1", port)).is_ok() {
            return Ok(port);
        }
    }
    bail!("cannot find a free loopback port at or above {FIRST}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::thread;

    #[test]
    fn concurrent_callers_get_distinct_ports() {
        let request = || (0..50).map(|_| free_port().unwrap()).collect::<Vec<u16>>();
        let given: Vec<u16> = thread::scope(|scope| {
            let asking: Vec<_> = (0..8).map(|_| scope.spawn(request)).collect();
            asking.into_iter().flat_map(|a| a.join().unwrap()).collect()
        });
        assert_eq!(given.iter().collect::<BTreeSet<_>>().len(), 400);
    }
}
