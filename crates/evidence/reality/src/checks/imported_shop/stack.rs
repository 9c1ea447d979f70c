//! Starts the shop: HAProxy in front of Python services under gunicorn.

use super::{BACKEND_WORKERS, Case, SLO_SECONDS, TIMEOUT_SECONDS, WEB_REPLICAS};
use crate::checks::servers::{HAPROXY, command};
use crate::machine::{Host, Program, Server, Source, Version, free_port};
use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;
use std::fs;
use std::path::Path;
use std::time::Duration;

pub(super) static GUNICORN: Program = Program {
    name: "gunicorn",
    file: "gunicorn",
    version: Version::Flag("--version"),
    tested: &["23"],
    source: Source::Pip("crates/evidence/reality/src/checks/imported_shop/requirements.txt"),
};

/// A W3C trace context whose last field tells the services not to record the request.
const UNSAMPLED: &str = "00-00000000000000000000000000000001-0000000000000001-00";

pub(super) struct Stack {
    pub(super) users: Users,
    pricing: Service,
    _others: Vec<Service>,
    _proxy: Server,
}

impl Stack {
    /// Starts the servers and waits until they respond. With `traces`, the services append their spans to that file.
    pub(super) fn start(host: &Host, case: &Case, traces: Option<&Path>) -> Result<Stack> {
        fs::write(host.path("shop.py"), include_str!("shop.py"))?;
        // The service times are long, to dwarf scheduling delays. The model has to get them from the traces.
        let start = |name: &str, median: f64, workers: usize, calls: &[u16]| {
            let settings = json!({
                "name": name, "median": median, "calls": calls,
                "timeout": TIMEOUT_SECONDS, "attempts": case.attempts, "traces": traces,
            });
            Service::start(host, name, workers, settings)
        };
        let catalogue = start("catalogue", 0.24, BACKEND_WORKERS, &[])?;
        let pricing = start("pricing", 0.98, BACKEND_WORKERS, &[])?;
        let web = (0..WEB_REPLICAS).map(|_| start("web", 0.12, case.web_workers, &[catalogue.port, pricing.port]));
        let mut others = web.collect::<Result<Vec<_>>>()?;
        let (proxy, users) = start_proxy(host, &others)?;
        others.push(catalogue);
        Ok(Stack { users, pricing, _others: others, _proxy: proxy })
    }

    /// Sends a signal to every worker of `pricing`.
    pub(super) fn signal_pricing(&self, signal: Signal) -> Result<()> {
        let mut workers = self.pricing.workers.iter();
        workers
            .try_for_each(|worker| kill_process(*worker, signal))
            .context("cannot send a signal to pricing")
    }
}

struct Service {
    port: u16,
    workers: Vec<Pid>,
    _master: Server,
}

impl Service {
    fn start(host: &Host, name: &str, workers: usize, mut settings: serde_json::Value) -> Result<Service> {
        let port = free_port()?;
        let pid_file = host.path(&format!("{port}.pids"));
        settings["pids"] = json!(pid_file);
        let mut gunicorn = command(&GUNICORN)?;
        gunicorn
            .args(["--preload", "--workers", &workers.to_string()])
            .args(["--bind", &format!("127.0.0.1:{port}"), "shop:application"])
            .env("SHOP_SERVICE", settings.to_string())
            .env_remove("GUNICORN_CMD_ARGS")
            .current_dir(host.folder());
        let mut master = host.start(name, &mut gunicorn)?;
        let pids = || -> Vec<Pid> {
            let text = fs::read_to_string(&pid_file).unwrap_or_default();
            text.lines()
                .filter_map(|line| Pid::from_raw(line.parse().ok()?))
                .collect()
        };
        master.ready(|| pids().len() == workers)?;
        Ok(Service { port, workers: pids(), _master: master })
    }
}

fn start_proxy(host: &Host, replicas: &[Service]) -> Result<(Server, Users)> {
    let port = free_port()?;
    let server = |replica: &Service| format!("  server web{0} 127.0.0.1:{0}\n", replica.port);
    let servers: String = replicas.iter().map(server).collect();
    let config = format!(
        "global\n  maxconn 400\n\
         defaults\n  mode http\n  timeout connect 1s\n  timeout client 40s\n  timeout server 40s\n\
         listen web\n  bind 127.0.0.1:{port}\n  balance roundrobin\n{servers}"
    );
    let file = host.path(&format!("{port}.cfg"));
    fs::write(&file, config)?;
    let mut proxy = host.start("haproxy", command(&HAPROXY)?.arg("-db").arg("-f").arg(&file))?;
    let users = Users::new(port);
    proxy.ready(|| users.request_untraced())?;
    Ok((proxy, users))
}

/// An HTTP client for the shop. Its methods return whether the request succeeded.
pub(super) struct Users {
    agent: ureq::Agent,
    url: String,
}

impl Users {
    fn new(port: u16) -> Users {
        // The analyser's users also give up after 10× the SLO.
        let timeout = Duration::from_secs_f64(10.0 * SLO_SECONDS);
        let config = ureq::Agent::config_builder()
            .proxy(None)
            .max_idle_connections(0)
            .timeout_global(Some(timeout));
        Users { agent: config.build().into(), url: format!("http://127.0.0.1:{port}/") }
    }

    pub(super) fn request(&self) -> bool {
        self.agent.get(&self.url).call().is_ok()
    }

    pub(super) fn request_untraced(&self) -> bool {
        self.agent
            .get(&self.url)
            .header("traceparent", UNSAMPLED)
            .call()
            .is_ok()
    }
}
