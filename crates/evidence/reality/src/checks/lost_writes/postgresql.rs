//! R3 with PostgreSQL: compares data loss after process and site failures, with and without synchronous replication.

use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, mean, widen};
use crate::checks::postgresql::{POSTGRESQL, Programs};
use crate::checks::servers::{get, span};
use crate::machine::{Host, Proxy, free_port, free_shared_memory};
use anyhow::{Context, Result};
use models::replication::Failover;
use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::thread;
use std::time::{Duration, Instant};

pub(crate) static CHECK: Check = Check {
    id: "R3-postgresql",
    title: "Acknowledged but lost: PostgreSQL",
    question: "A PostgreSQL primary fails, and its standby, 50 ms away, is promoted. How many acknowledged rows are lost?",
    page: "reality/r3-lost-writes.md",
    needs: &[(&POSTGRESQL, "12")],
    trial: "one failover per scenario in each trial",
    trials: (3, 1),
    seconds: |trials| 4.0 + 24.0 * f64::from(trials),
    metrics: &[
        lost("site", "mean loss when the primary's whole site fails", |s| {
            mean(&s["site"])
        }),
        lost("process", "mean loss when only the primary's process is killed", |s| {
            mean(&s["process"])
        }),
        lost(
            "confirmed",
            "mean loss when the site fails, with synchronous replication",
            |s| mean(&s["confirmed"]),
        ),
    ],
    assumes: &[
        "with asynchronous replication, a commit is acknowledged as soon as it is on the primary's own disk",
        "the primary sends each write to the standby immediately, and it arrives 50 ms later",
        "eight clients insert a total of 400 rows/s, or fewer when commits wait for the standby",
    ],
    limitations: "We chose the network delay, and it largely determines the result. The kernel survives every failure, so the check does not test whether the disk really persists flushed writes.",
    calibrate,
    expect,
    measure,
};

const fn lost(key: &'static str, text: &'static str, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "rows", digits: 0, judged: true, values: key, of }
}

const CLIENTS: u32 = 8;

fn calibrate(_: &Host, _: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    setting.extend([("rows_per_s".into(), 400.0), ("one_way_ms".into(), 50.0)]);
    Ok(())
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    // The partition is permanent, and the standby is promoted immediately.
    let failover = Failover {
        rate: get(setting, "rows_per_s"),
        near: 1.0,
        lag: get(setting, "one_way_ms") / 1e3,
        cut: f64::INFINITY,
        fence: 0.0,
        promote: 0.0,
    };
    let lost = failover.stranded();
    vec![
        // Allow for the granularity of eight clients and for latency beyond the injected delay.
        expects(
            "site",
            "rate × delay: the insert rate times the network delay to the standby",
            widen((lost, lost), 3.0 + 0.1 * lost),
        ),
        expects(
            "process",
            "in flight: data that has already been sent still arrives",
            (0.0, 0.0),
        ),
        expects(
            "process",
            "rate × delay: the insert rate times the network delay to the standby",
            widen((lost, lost), 3.0 + 0.1 * lost),
        ),
        expects(
            "confirmed",
            "replicated: every acknowledged row is already on the standby",
            (0.0, 0.0),
        ),
    ]
}

/// How the primary dies, and whether commits wait for the standby.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Failure {
    Site,
    Process,
    SiteConfirmed,
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let programs = Programs::new(host.path("postgresql"))?;
    let mut samples = Samples::new();
    for (name, death) in [
        ("site", Failure::Site),
        ("process", Failure::Process),
        ("confirmed", Failure::SiteConfirmed),
    ] {
        for _ in 0..get(setting, "trials") as u32 {
            let lost = fail_over(host, &programs, setting, death)?;
            samples.entry(name.into()).or_default().push(lost as f64);
        }
    }
    Ok(samples)
}

/// Runs one failover and returns the number of acknowledged writes lost.
fn fail_over(host: &Host, programs: &Programs, setting: &Settings, death: Failure) -> Result<usize> {
    let (near, far) = (programs.home.join("primary"), programs.home.join("standby"));
    for old in [&near, &far] {
        if old.exists() {
            free_shared_memory(old);
            fs::remove_dir_all(old)?;
        }
    }
    let (near_port, far_port) = (free_port()?, free_port()?);
    programs.create(host, &near)?;
    let mut primary = programs.start(host, &near, near_port, &[])?;
    programs.sql(near_port, "create table rows (id int primary key)")?;
    // Proxy the clients too, so that no acknowledgement escapes a failed site.
    let delay = span(setting, "one_way_ms");
    let (to_standby, to_clients) = (Proxy::to(near_port, delay)?, Proxy::to(near_port, Duration::ZERO)?);
    programs.create_standby(host, near_port, &far)?;
    let upstream = format!(
        "primary_conninfo=host=127.0.0.1 port={} user=check application_name=standby",
        to_standby.port
    );
    let _standby = programs.start(host, &far, far_port, &["-c", &upstream])?;
    let wanted = if death == Failure::SiteConfirmed {
        "sync"
    } else {
        "async"
    };
    if death == Failure::SiteConfirmed {
        programs.sql(near_port, "alter system set synchronous_standby_names = 'standby'")?;
        programs.sql(near_port, "select pg_reload_conf()")?;
    }
    programs.wait_for_standby(near_port, wanted)?;

    let lasting = Duration::from_secs(3);
    let gap = Duration::from_secs_f64(f64::from(CLIENTS) / get(setting, "rows_per_s"));
    let started = Instant::now();
    let acknowledged = thread::scope(|scope| -> Result<Vec<u32>> {
        let clients: Vec<_> = (0..CLIENTS)
            .map(|client| {
                let port = to_clients.port;
                scope.spawn(move || insert(programs, port, client, gap, started, lasting))
            })
            .collect();
        thread::sleep(lasting.saturating_sub(started.elapsed()));
        if death != Failure::Process {
            to_standby.cut();
        }
        to_clients.cut();
        primary.kill()?;
        let mut all = Vec::new();
        for client in clients {
            all.extend(
                client
                    .join()
                    .map_err(|_| anyhow::anyhow!("a client thread panicked"))??,
            );
        }
        Ok(all)
    })?;
    // Wait for in-flight data to arrive.
    thread::sleep(4 * delay + Duration::from_millis(300));
    programs.run("pg_ctl", &["promote", "-w", "-D", &far.display().to_string()])?;
    let there = programs.sql(far_port, "select id from rows")?;
    let there: std::collections::BTreeSet<u32> = there.lines().filter_map(|id| id.parse().ok()).collect();
    Ok(acknowledged.iter().filter(|id| !there.contains(id)).count())
}

/// Inserts rows sequentially until the primary stops responding, and returns the acknowledged ids.
fn insert(
    programs: &Programs,
    port: u16,
    client: u32,
    gap: Duration,
    started: Instant,
    lasting: Duration,
) -> Result<Vec<u32>> {
    let mut psql = programs
        .command("psql")
        .args([
            "-X",
            "-h",
            "127.0.0.1",
            "-p",
            &port.to_string(),
            "-U",
            "check",
            "-d",
            "postgres",
        ])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;
    let (mut say, heard) = (
        psql.stdin.take().context("cannot open psql's standard input")?,
        psql.stdout.take().context("cannot open psql's standard output")?,
    );
    // The last response never arrives, so read on another thread to allow a timeout.
    let (send, answers) = std::sync::mpsc::channel();
    thread::spawn(move || {
        BufReader::new(heard)
            .lines()
            .map_while(Result::ok)
            .try_for_each(|line| send.send(line))
    });
    let mut acknowledged = Vec::new();
    for number in 0.. {
        thread::sleep((gap * number + gap * client / CLIENTS).saturating_sub(started.elapsed()));
        let id = number * CLIENTS + client;
        if writeln!(say, "insert into rows values ({id});").is_err() {
            break;
        }
        let left = (lasting + Duration::from_millis(200)).saturating_sub(started.elapsed());
        match answers.recv_timeout(left) {
            Ok(line) if line.starts_with("INSERT") => acknowledged.push(id),
            _ => break,
        }
    }
    let _ = psql.kill();
    psql.wait()?;
    Ok(acknowledged)
}
