//! Launchers and clients for etcd, HAProxy and Redis.

use crate::check::Settings;
use crate::machine::{Account, Host, Program, Server, Source, Storage, Version, find, free_port};
use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

pub(super) static ETCD: Program = Program {
    name: "etcd",
    file: "etcd",
    version: Version::Flag("--version"),
    tested: &["3.4"],
    source: Source::Package { debian: "etcd-server", brew: "etcd" },
};

pub(super) static HAPROXY: Program = Program {
    name: "HAProxy",
    file: "haproxy",
    version: Version::Flag("-v"),
    tested: &["2.6", "3.4"],
    source: Source::Package { debian: "haproxy", brew: "haproxy" },
};

pub(super) static REDIS: Program = Program {
    name: "Redis",
    file: "redis-server",
    version: Version::Flag("--version"),
    tested: &["7.0", "8.8"],
    source: Source::Package { debian: "redis-server", brew: "redis" },
};

/// Options for Redis's append-only file, which it syncs once a second by default.
pub(super) const AOF: &[&str] = &["--appendonly", "yes"];
pub(super) const AOF_ALWAYS: &[&str] = &["--appendonly", "yes", "--appendfsync", "always"];

/// Builds a command for an installed server.
pub(super) fn command(program: &Program) -> Result<Command> {
    let found = find(program)
        .with_context(|| format!("{} can no longer be found; run `cargo reality doctor`", program.name))?;
    Ok(Command::new(found.path))
}

/// Returns a numeric setting.
///
/// # Panics
/// If the check did not set it.
pub(super) fn get(setting: &Settings, name: &str) -> f64 {
    *setting
        .get(name)
        .unwrap_or_else(|| panic!("the check's settings have no value for {name}"))
}

/// Returns a duration setting: milliseconds if its name ends in `_ms`, otherwise seconds.
pub(super) fn span(setting: &Settings, name: &str) -> Duration {
    let seconds = if name.ends_with("_ms") { 1e-3 } else { 1.0 };
    Duration::from_secs_f64(get(setting, name) * seconds)
}

/// A client for one etcd member.
#[derive(Debug)]
pub(super) struct Etcd {
    /// The client port.
    pub(super) port: u16,
    /// The peer port.
    pub(super) peers: u16,
    agent: ureq::Agent,
}

impl Etcd {
    /// Allocates ports for a member that has not started yet. Requests fail after `timeout`.
    pub(super) fn new(timeout: Duration) -> Result<Etcd> {
        Ok(Etcd { peers: free_port()?, ..Etcd::at(free_port()?, timeout) })
    }

    /// Creates a client for a running member.
    pub(super) fn at(port: u16, timeout: Duration) -> Etcd {
        let agent = ureq::Agent::config_builder()
            .timeout_global(Some(timeout))
            .proxy(None)
            .build()
            .into();
        Etcd { port, peers: 0, agent }
    }

    /// The command that starts it, as `name` with its files in `data`, in a cluster of some members.
    pub(super) fn command(&self, data: &Path, name: &str, members: &[(String, u16)]) -> Result<Command> {
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        let cluster: Vec<String> = members
            .iter()
            .map(|(name, port)| format!("{name}={}", url(*port)))
            .collect();
        let mut command = command(&ETCD)?;
        command
            .args(["--name", name, "--data-dir"])
            .arg(data)
            .args([
                "--listen-client-urls",
                &url(self.port),
                "--advertise-client-urls",
                &url(self.port),
            ])
            .args([
                "--listen-peer-urls",
                &url(self.peers),
                "--initial-advertise-peer-urls",
                &url(self.peers),
            ])
            .args([
                "--initial-cluster",
                &cluster.join(","),
                "--logger",
                "zap",
                "--log-level",
                "error",
            ]);
        Ok(command)
    }

    /// Calls etcd's JSON API.
    pub(super) fn request(&self, path: &str, question: &Value) -> Result<Value> {
        let url = format!("http://127.0.0.1:{}/v3/{path}", self.port);
        let answer = self
            .agent
            .post(&url)
            .send(question.to_string())?
            .body_mut()
            .read_to_string()?;
        // Streaming endpoints return one response per line; we need only the first.
        let first = answer.lines().next().unwrap_or_default();
        Ok(serde_json::from_str(first)?)
    }

    /// Whether the member responds.
    pub(super) fn answers(&self) -> bool {
        self.request("maintenance/status", &json!({})).is_ok()
    }
}

/// Parses an integer, which etcd encodes as a JSON string.
pub(super) fn parse_u64(value: &Value) -> Result<u64> {
    let text = value
        .as_str()
        .ok_or_else(|| anyhow!("expected a number in etcd's response, but got {value}"))?;
    Ok(text.parse()?)
}

/// A Redis server.
#[derive(Debug)]
pub(super) struct Redis {
    /// The client port.
    pub(super) port: u16,
    /// Killed on drop.
    pub(super) server: Server,
}

impl Redis {
    /// Starts a server without persistence, with extra command-line options.
    pub(super) fn start(host: &Host, options: &[&str]) -> Result<Redis> {
        let port = free_port()?;
        let mut command = command(&REDIS)?;
        command
            .args([
                "--port",
                &port.to_string(),
                "--bind",
                "127.0.0.1",
                "--save",
                "",
                "--appendonly",
                "no",
                "--dir",
            ])
            .arg(host.folder())
            .args(options);
        let mut server = host.start("redis", &mut command)?;
        server.ready(|| connect(port).is_ok())?;
        Ok(Redis { port, server })
    }

    /// Starts an unprivileged server with its files in `storage`. It has Redis's own defaults, apart from `options`.
    pub(super) fn start_in(host: &Host, storage: &Storage<'_>, options: &[&str]) -> Result<Redis> {
        let port = free_port()?;
        let mut command = Account::unprivileged()?.confine(command(&REDIS)?, storage.home());
        command
            .args(["--port", &port.to_string(), "--bind", "127.0.0.1"])
            .args(options);
        let mut server = host.start("redis", &mut command)?;
        server.ready(|| connect(port).is_ok())?;
        Ok(Redis { port, server })
    }

    /// A connection to it.
    pub(super) fn connect(&self) -> Result<redis::Connection> {
        Ok(connect(self.port)?)
    }
}

fn connect(port: u16) -> redis::RedisResult<redis::Connection> {
    let mut connection = redis::Client::open(("127.0.0.1", port))?.get_connection()?;
    redis::cmd("PING").exec(&mut connection)?;
    Ok(connection)
}
