//! R5: pauses an etcd lock holder beyond its lease, and compares clock checks with fencing tokens.

use super::servers::{ETCD, Etcd, get, parse_u64, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, mean, widen};
use crate::machine::{Host, Server, Unfit};
use anyhow::{Context, Result, anyhow, bail};
use base64::prelude::{BASE64_STANDARD, Engine};
use models::time::lease_margin;
use serde_json::{Value, json};
use sim::Stream;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R5",
    title: "A paused lock holder",
    question: "A process holds a lock in etcd and is paused for longer than its lease. When it resumes, what stops it from writing?",
    page: "reality/r5-frozen-holder.md",
    needs: &[(&ETCD, "3.4")],
    trial: "one paused holder of each kind per trial",
    trials: (10, 5),
    seconds: |_| 8.0,
    metrics: &[
        Metric {
            key: "hand_over",
            text: "mean time from the start of the pause until another process acquires the lock",
            unit: "s",
            digits: 2,
            judged: true,
            values: "hand_over_s",
            of: |s| mean(&s["hand_over_s"]),
        },
        share(
            "trusting",
            "old holders that write after losing the lock, if they trust their last renewal",
            |s| with_any(&s["trusting_stale"]),
        ),
        share(
            "careful",
            "old holders that write after losing the lock, if they check their clock before each write",
            |s| with_any(&s["careful_stale"]),
        ),
        share(
            "let_through",
            "old holders that get a late write accepted, if the store checks tokens",
            |s| with_any(&s["let_through"]),
        ),
    ],
    assumes: &[
        "a lease expires one TTL after its last renewal, and etcd checks for expired leases twice a second",
        "a process cannot detect a pause between its clock check and its write",
        "the store remembers the highest token it has seen, and rejects writes with a lower token",
    ],
    limitations: "The check uses one store on one machine. A fencing token helps only if every write passes through a component that checks it.",
    calibrate,
    expect,
    measure,
};

const fn share(key: &'static str, text: &'static str, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "%", digits: 0, judged: true, values: "", of }
}

/// The percentage of trials with a non-zero count.
fn with_any(counts: &[f64]) -> f64 {
    100.0 * counts.iter().filter(|n| **n > 0.0).count() as f64 / counts.len().max(1) as f64
}

/// The holder's work between writes, and the delay between its clock check and its write.
const OTHER_WORK: Duration = Duration::from_millis(80);
const TO_WRITE: Duration = Duration::from_millis(20);
/// How long after the new holder's first write the old one wakes up.
const LONGER: Duration = Duration::from_millis(100);

fn calibrate(host: &Host, _: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    // etcd enforces a minimum TTL, so use the value it actually grants.
    let etcd = start(host)?;
    let given = parse_u64(&etcd.0.request("lease/grant", &json!({"TTL": "2"}))?["TTL"])?;
    setting.insert("ttl_s".into(), given as f64);
    Ok(())
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let (ttl, trials) = (get(setting, "ttl_s"), get(setting, "trials") as u64);
    let renewal = ttl / 3.0;
    let [hand_over, careful] = intervals(|seed| {
        let mut rng = Stream::new(seed, 0);
        // The last renewal was up to TTL/3 ago, and etcd notices expiry up to 0.5 s late.
        let sum: f64 = (0..2 * trials)
            .map(|_| ttl - rng.unit() * renewal + 0.5 * rng.unit())
            .sum();
        let share = TO_WRITE.as_secs_f64() / (TO_WRITE + OTHER_WORK).as_secs_f64();
        let caught = (0..trials).filter(|_| rng.chance(share)).count();
        [sum / (2 * trials) as f64, 100.0 * caught as f64 / trials as f64]
    });
    // The pause delays the holder's last write by more than the lease, so the margin is negative.
    let margin = lease_margin(ttl, ttl, 0.0, 0.0, ttl + LONGER.as_secs_f64());
    let both_act = if margin < 0.0 { 100.0 } else { 0.0 };
    vec![
        expects(
            "hand_over",
            "lease expiry: renewed three times per TTL, checked for expiry twice a second",
            widen(hand_over, 0.05),
        ),
        expects(
            "trusting",
            "lease expiry: the paused process does not know that its lease has expired",
            (both_act, both_act),
        ),
        expects(
            "careful",
            "race: the pause starts between the clock check and the write, a window of 20 ms in every 100 ms",
            careful,
        ),
        expects("careful", "clock check: checking the local clock is enough", (0.0, 0.0)),
        expects(
            "let_through",
            "fencing token: the new holder's token is higher",
            (0.0, 0.0),
        ),
    ]
}

fn start(host: &Host) -> Result<(Etcd, Server)> {
    let etcd = Etcd::new(Duration::from_secs(5))?;
    let name = format!("lock-{}", etcd.port);
    let mut server = host.start(
        "etcd",
        &mut etcd.command(&host.path(&name), &name, &[(name.clone(), etcd.peers)])?,
    )?;
    server.ready(|| etcd.answers())?;
    Ok((etcd, server))
}

/// Asks for a lease.
fn grant(etcd: &Etcd, seconds: u64) -> Result<Value> {
    Ok(etcd.request("lease/grant", &json!({"TTL": seconds.to_string()}))?["ID"].clone())
}

/// Tries to acquire a lock. Returns the key's creation revision, which is monotonic and serves as the fencing token.
fn take(etcd: &Etcd, lock: &str, lease: &Value) -> Result<Option<u64>> {
    // etcd's JSON API encodes bytes in Base64.
    let key = BASE64_STANDARD.encode(lock);
    let answer = etcd.request(
        "kv/txn",
        &json!({
            "compare": [{"key": key, "target": "CREATE", "create_revision": "0"}],
            "success": [{"request_put": {"key": key, "value": key, "lease": lease}}],
        }),
    )?;
    let taken = answer["succeeded"].as_bool().unwrap_or(false);
    taken.then(|| parse_u64(&answer["header"]["revision"])).transpose()
}

/// The original holder, which runs as a subprocess so that it can be paused. It acquires the lock, prints its token,
/// and writes until it detects and reports losing the lock.
pub(crate) fn hold(words: &[String]) -> Result<()> {
    let [port, store, lock, seconds, kind] = words else {
        bail!("expected five arguments: etcd port, store port, lock name, TTL in seconds and holder kind");
    };
    let (seconds, careful) = (seconds.parse::<u64>()?, kind == "careful");
    let etcd = Arc::new(Etcd::at(port.parse()?, Duration::from_secs(5)));
    let lease = grant(&etcd, seconds)?;
    let token = take(&etcd, lock, &lease)?.context("the lock is already held")?;
    println!("{token}");
    let lasting = Duration::from_secs(seconds);
    let renewed = Arc::new(Mutex::new(Some(Instant::now())));
    let (keeper, state) = (Arc::clone(&etcd), Arc::clone(&renewed));
    thread::spawn(move || {
        loop {
            let asked = Instant::now();
            let left = keeper.request("lease/keepalive", &json!({"ID": lease}));
            // A response without a TTL means that the lease has expired.
            let lives = left.is_ok_and(|answer| answer["result"]["TTL"].is_string());
            if let Ok(mut state) = state.lock() {
                *state = lives.then_some(asked);
            }
            if !lives {
                return;
            }
            thread::sleep(lasting / 3);
        }
    });
    let holds = || renewed.lock().ok().and_then(|state| *state);
    while let Some(at) = holds() {
        thread::sleep(OTHER_WORK);
        if careful && holds().unwrap_or(at).elapsed() >= lasting {
            break;
        }
        thread::sleep(TO_WRITE);
        write(store.parse()?, token, "old")?;
    }
    println!("lost");
    Ok(())
}

fn write(store: u16, token: u64, who: &str) -> Result<()> {
    let mut connection = TcpStream::connect(("127.0.0.1", store))?;
    writeln!(connection, "{token} {who}")?;
    // The store acknowledges by closing the connection.
    BufReader::new(connection).read_line(&mut String::new())?;
    Ok(())
}

/// A write as the store saw it.
#[derive(Clone, Copy, Debug)]
struct Written {
    old: bool,
    token: u64,
    /// Its token was no smaller than any before.
    fresh: bool,
}

/// Starts a store that logs each write and whether fencing would accept it.
fn store() -> Result<(u16, Arc<Mutex<Vec<Written>>>)> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let port = listener.local_addr()?.port();
    let writes = Arc::new(Mutex::new(Vec::<Written>::new()));
    let noted = Arc::clone(&writes);
    thread::spawn(move || {
        for connection in listener.incoming().flatten() {
            let noted = Arc::clone(&noted);
            // One thread per connection, so that a holder paused mid-write doesn't block others.
            thread::spawn(move || {
                let mut line = String::new();
                let read = BufReader::new(&connection).read_line(&mut line);
                let (Ok(_), Some((token, who)), Ok(mut writes)) = (read, line.trim().split_once(' '), noted.lock())
                else {
                    return;
                };
                let token = token.parse().unwrap_or(0);
                let fresh = writes.iter().all(|w| w.token <= token);
                writes.push(Written { old: who == "old", token, fresh });
            });
        }
    });
    Ok((port, writes))
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let (etcd, _server) = start(host)?;
    let trials = get(setting, "trials") as u64;
    // Run the trials concurrently, each with its own lock and store.
    thread::scope(|scope| {
        let mut running = Vec::new();
        for kind in ["trusting", "careful"] {
            for trial in 0..trials {
                let rng = Stream::new(get(setting, "seed") as u64, 2 * trial + u64::from(kind == "careful"));
                let etcd = &etcd;
                running.push((
                    kind,
                    scope.spawn(move || run_trial(host, etcd, setting, kind, trial, rng)),
                ));
            }
        }
        let mut samples = Samples::new();
        for (kind, trial) in running {
            let (hand_over, stale, let_through) = trial.join().map_err(|_| anyhow!("a trial's thread panicked"))??;
            let mut note = |name: String, value: f64| samples.entry(name).or_default().push(value);
            note("hand_over_s".into(), (hand_over.as_secs_f64() * 1e3).round() / 1e3);
            note(format!("{kind}_stale"), stale as f64);
            note("let_through".into(), let_through as f64);
        }
        Ok(samples)
    })
}

/// Runs one trial. Returns the handover time, the number of stale writes, and how many of those passed fencing.
fn run_trial(
    host: &Host,
    etcd: &Etcd,
    setting: &Settings,
    kind: &str,
    trial: u64,
    mut rng: Stream,
) -> Result<(Duration, usize, usize)> {
    let (port, writes) = store()?;
    let lock = format!("{kind}-{trial}");
    let ttl = get(setting, "ttl_s").to_string();
    let mut holder = host.start_subcommand(&["hold", &etcd.port.to_string(), &port.to_string(), &lock, &ttl, kind])?;
    let mut stdout = BufReader::new(
        holder
            .stdout()
            .context("cannot open the lock holder's standard output")?,
    )
    .lines();
    let token: u64 = stdout
        .next()
        .context("the lock holder exited before reporting its token")??
        .parse()?;
    // Long enough for a few writes and a renewal.
    thread::sleep(span(setting, "ttl_s").mul_f64(0.5 + rng.unit()));
    if writes.lock().map_or(0, |w| w.len()) < 3 {
        return Err(Unfit("the lock holder made fewer than three writes before it was due to be paused".into()).into());
    }
    holder.pause()?;
    let frozen = Instant::now();
    let lease = grant(etcd, 60)?;
    let newer = loop {
        if let Some(newer) = take(etcd, &lock, &lease)? {
            break newer;
        }
        if frozen.elapsed() > Duration::from_secs(30) {
            return Err(Unfit("etcd did not release the paused holder's lock within 30 s".into()).into());
        }
        thread::sleep(Duration::from_millis(10));
    };
    let hand_over = frozen.elapsed();
    if newer <= token {
        bail!("the new holder's token ({newer}) is not higher than the old holder's ({token})");
    }
    write(port, newer, "new")?;
    thread::sleep(LONGER);
    holder.resume()?;
    // It writes at most once more before its next renewal tells it that the lease is gone.
    let said = stdout
        .next()
        .context("the lock holder exited without reporting that it had lost the lock")??;
    if said != "lost" {
        bail!("unexpected output from the lock holder: {said:?}");
    }
    thread::sleep(Duration::from_millis(50));
    let writes = writes
        .lock()
        .map_err(|_| anyhow!("one of the store's threads panicked"))?;
    let after = writes.iter().skip_while(|w| w.old).filter(|w| w.old);
    Ok((hand_over, after.clone().count(), after.filter(|w| w.fresh).count()))
}
