//! Launches PostgreSQL, and queries it with `psql`.

use crate::machine::{Account, Client, Host, Program, Server, Source, Storage, Unfit, Version, find, free_port};
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

pub(super) static POSTGRESQL: Program = Program {
    name: "PostgreSQL",
    file: "postgres",
    version: Version::Flag("--version"),
    tested: &["15", "18"],
    source: Source::Package { debian: "postgresql", brew: "postgresql@18" },
};

/// Passed on the command line, because root must not write to a file that the server's user can replace.
const SETTINGS: [&str; 4] = [
    "unix_socket_directories=",
    "listen_addresses=127.0.0.1",
    "shared_buffers=32MB",
    // A killed server leaks its shared memory. This puts some of it in the data folder, which is deleted.
    "dynamic_shared_memory_type=mmap",
];

/// PostgreSQL's binaries and the user to run them as, since they refuse to run as root.
pub(super) struct Programs {
    folder: PathBuf,
    pub(super) home: PathBuf,
    account: Account,
}

impl Programs {
    /// Creates the folder `home`, where the programs will run.
    pub(super) fn new(home: PathBuf) -> Result<Programs> {
        fs::create_dir(&home)?;
        Account::unprivileged()?.own(&home)?;
        Programs::at(home)
    }

    fn at(home: PathBuf) -> Result<Programs> {
        let found = find(&POSTGRESQL).context("PostgreSQL can no longer be found; run `cargo reality doctor`")?;
        let program = found.path.canonicalize()?;
        let folder = program
            .parent()
            .context("cannot determine the directory of the PostgreSQL executable")?
            .to_path_buf();
        Ok(Programs { folder, home, account: Account::unprivileged()? })
    }

    pub(super) fn command(&self, name: &str) -> Command {
        let mut command = self.account.confine(Command::new(self.folder.join(name)), &self.home);
        command.env("PGCONNECT_TIMEOUT", "5");
        command
    }

    /// Runs a binary to completion and returns its output.
    pub(super) fn run(&self, name: &str, words: &[&str]) -> Result<String> {
        let done = self.command(name).args(words).stdin(Stdio::null()).output();
        let done = done.with_context(|| format!("cannot start {}", self.folder.join(name).display()))?;
        if !done.status.success() {
            let said = String::from_utf8_lossy(&done.stderr);
            bail!("{name} failed: {}", said.lines().last().unwrap_or("no error output"));
        }
        Ok(String::from_utf8_lossy(&done.stdout).trim().into())
    }

    /// Creates the data folder of an empty database.
    pub(super) fn create(&self, host: &Host, data: &Path) -> Result<()> {
        host.run(
            self.command("initdb")
                .args(["-U", "check", "-A", "trust", "-N", "-D"])
                .arg(data),
        )
    }

    /// Creates the data folder of a standby that streams from the primary on `port`.
    pub(super) fn create_standby(&self, host: &Host, port: u16, data: &Path) -> Result<()> {
        let options = [
            "-d",
            &address(port),
            "-c",
            "fast",
            "-X",
            "stream",
            "-R",
            "--no-sync",
            "-D",
        ];
        host.run(self.command("pg_basebackup").args(options).arg(data))
    }

    /// Starts a server, with extra command-line options.
    pub(super) fn start(&self, host: &Host, data: &Path, port: u16, options: &[&str]) -> Result<Server> {
        let mut command = self.command("postgres");
        command
            .arg("-D")
            .arg(data)
            .args(["-p", &port.to_string()])
            .args(SETTINGS.iter().flat_map(|setting| ["-c", setting]))
            .args(options);
        let mut server = host.start("postgres", &mut command)?;
        server.ready(|| self.sql(port, "select 1").is_ok())?;
        Ok(server)
    }

    /// Starts a server on the files in `storage`, which it creates the first time, and connects to it.
    pub(super) fn start_in(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<(Server, Connection)> {
        let programs = Programs::at(host.folder().into())?;
        let (data, port) = (storage.data(), free_port()?);
        if !data.exists() {
            programs.create(host, &data)?;
        }
        let server = programs.start(host, &data, port, options)?;
        Ok((server, programs.connect(host, port)?))
    }

    /// Waits until the primary on `port` streams to a standby whose `sync_state` is `state`.
    pub(super) fn wait_for_standby(&self, port: u16, state: &str) -> Result<()> {
        let started = Instant::now();
        while self.sql(
            port,
            "select sync_state from pg_stat_replication where state = 'streaming'",
        )? != state
        {
            if started.elapsed() > Duration::from_secs(20) {
                bail!(Unfit(
                    "the PostgreSQL standby did not start streaming within 20 s".into()
                ));
            }
            thread::sleep(Duration::from_millis(50));
        }
        Ok(())
    }

    /// Runs SQL on a connection of its own.
    pub(super) fn sql(&self, port: u16, text: &str) -> Result<String> {
        self.run("psql", &["-XAtq", "-d", &address(port), "-c", text])
    }

    /// Opens a connection for many statements.
    pub(super) fn connect(&self, host: &Host, port: u16) -> Result<Connection> {
        let mut psql = self.command("psql");
        psql.args(["-XAtq", "-v", "ON_ERROR_STOP=1", "-d", &address(port)]);
        let mut connection = Connection(host.start_client("psql", &mut psql)?);
        // Otherwise the first real query would also wait for the connection.
        connection.query("select 1")?;
        Ok(connection)
    }
}

fn address(port: u16) -> String {
    format!("host=127.0.0.1 port={port} user=check dbname=postgres")
}

/// A `psql` session, which ends at the first error.
pub(super) struct Connection(Client);

impl Connection {
    /// Runs SQL, and returns its rows once the server has responded.
    pub(super) fn query(&mut self, sql: &str) -> Result<Vec<String>> {
        self.0.request(&format!("{sql};\n\\echo END"))
    }

    /// Runs a query that returns one column of integers.
    pub(super) fn numbers(&mut self, sql: &str) -> Result<Vec<u32>> {
        self.query(sql)?.iter().map(|row| Ok(row.parse()?)).collect()
    }
}
