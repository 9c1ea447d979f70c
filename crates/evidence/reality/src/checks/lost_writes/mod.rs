//! R3: counts acknowledged writes lost in a Redis failover with asynchronous replication.

pub(super) mod postgresql;

use super::servers::{REDIS, Redis, get, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, mean, widen};
use crate::machine::{Host, Proxy, Unfit};
use anyhow::{Result, anyhow};
use models::replication::Failover;
use sim::Stream;
use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R3",
    title: "Acknowledged but lost",
    question: "A Redis primary is partitioned from its replica and stays up for another 3 s. The replica is then promoted. How many acknowledged writes are lost?",
    page: "reality/r3-lost-writes.md",
    needs: &[(&REDIS, "5")],
    trial: "one partition and failover per configuration in each trial",
    trials: (5, 2),
    seconds: |_| 11.0,
    metrics: &[
        lost("plain", "mean loss with the default settings", |s| mean(&s["plain"])),
        lost(
            "bounded",
            "mean loss with min-replicas-to-write 1 and min-replicas-max-lag 1",
            |s| mean(&s["bounded"]),
        ),
        lost("confirmed", "mean loss with WAIT 1 after each write", |s| {
            mean(&s["confirmed"])
        }),
    ],
    assumes: &[
        "the primary acknowledges a write before the replica has received it",
        "the replica reports its offset once a second; the primary checks the lag once a second, and measures it in whole seconds",
        "a write that the replica has acknowledged survives that replica's promotion",
        "the client sends 200 writes/s, one at a time",
    ],
    limitations: "The loss depends on the duration of the partition, which we chose. Observing no loss does not prove that loss is impossible: waiting for one replica does not give Redis consensus on the order of writes.",
    calibrate,
    expect,
    measure,
};

const fn lost(key: &'static str, text: &'static str, of: fn(&Samples) -> f64) -> Metric {
    Metric { key, text, unit: "writes", digits: 0, judged: true, values: key, of }
}

fn calibrate(_: &Host, _: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    setting.extend([("writes_per_s".into(), 200.0), ("cut_s".into(), 3.0)]);
    Ok(())
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let (rate, cut, trials) = (
        get(setting, "writes_per_s"),
        get(setting, "cut_s"),
        get(setting, "trials") as u64,
    );
    // The replica is promoted as the partition heals, and all clients switch to it.
    let lost = |fence: f64| {
        let failover = Failover { rate, near: 1.0, lag: 0.0, cut: cut + 1e-9, fence, promote: cut };
        failover.stranded()
    };
    let plain = lost(f64::INFINITY);
    let [bounded] = intervals(|seed| {
        let mut rng = Stream::new(seed, 0);
        // The last ack arrived up to 1 s before the partition, at a random clock phase. The primary stops at its first
        // check that sees a lag of two whole seconds.
        let mut one = || lost(2.0 + rng.unit() - rng.unit() - rng.unit());
        [(0..trials).map(|_| one()).sum::<f64>() / trials as f64]
    });
    // Allow 1% plus two writes for timing jitter.
    let tolerance = |writes: f64| 0.01 * writes + 2.0;
    vec![
        expects(
            "plain",
            "rate × duration: the write rate times the duration of the partition",
            widen((plain, plain), tolerance(plain)),
        ),
        expects(
            "bounded",
            "detection time: the write rate times how long the primary takes to detect the partition",
            widen(bounded, tolerance(bounded.1)),
        ),
        expects(
            "bounded",
            "face value: the primary rejects writes after exactly 1 s, as the setting suggests",
            widen((lost(1.0), lost(1.0)), tolerance(lost(1.0))),
        ),
        expects(
            "confirmed",
            "replicated: every acknowledged write is already on the replica",
            (0.0, 0.0),
        ),
    ]
}

/// The protection against an unreachable replica.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Safeguard {
    Plain,
    Bounded,
    Confirmed,
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let safeguards = [
        ("plain", Safeguard::Plain),
        ("bounded", Safeguard::Bounded),
        ("confirmed", Safeguard::Confirmed),
    ];
    let trials = get(setting, "trials") as u64;
    // Run the trials concurrently: each has its own pair of mostly idle servers.
    thread::scope(|scope| {
        let mut running = Vec::new();
        for (name, safeguard) in safeguards {
            for trial in 0..trials {
                let rng = Stream::new(get(setting, "seed") as u64, 100 * trial + safeguard as u64);
                running.push((name, scope.spawn(move || fail_over(host, setting, safeguard, rng))));
            }
        }
        let mut samples = Samples::new();
        for (name, trial) in running {
            let lost = trial.join().map_err(|_| anyhow!("a trial's thread panicked"))??;
            samples.entry(name.into()).or_default().push(lost as f64);
        }
        Ok(samples)
    })
}

/// Runs one failover and returns the number of acknowledged writes lost.
fn fail_over(host: &Host, setting: &Settings, safeguard: Safeguard, mut rng: Stream) -> Result<usize> {
    let careful: &[&str] = match safeguard {
        Safeguard::Bounded => &["--min-replicas-to-write", "1", "--min-replicas-max-lag", "1"],
        Safeguard::Plain | Safeguard::Confirmed => &[],
    };
    // Stagger the starts. Redis runs its checks once a second from startup, so simultaneous trials would be correlated.
    let mut a_moment = || thread::sleep(Duration::from_secs_f64(rng.unit()));
    a_moment();
    let primary = Redis::start(host, &[&["--repl-diskless-sync-delay", "0"], careful].concat())?;
    a_moment();
    let proxy = Proxy::to(primary.port, Duration::ZERO)?;
    let replica = Redis::start(host, &["--replicaof", "127.0.0.1", &proxy.port.to_string()])?;
    let (mut near, mut far) = (primary.connect()?, replica.connect()?);
    wait_for_sync(&mut far)?;
    // Wait for the replica's first once-a-second ack, then randomise the partition's phase.
    thread::sleep(Duration::from_millis(1200));
    a_moment();

    let gap = Duration::from_secs_f64(1.0 / get(setting, "writes_per_s"));
    let (before, cut) = (Duration::from_millis(500), span(setting, "cut_s"));
    let (started, mut acknowledged, mut number) = (Instant::now(), Vec::new(), 0_u32);
    let mut cut_at = None;
    loop {
        thread::sleep((gap * number).saturating_sub(started.elapsed()));
        if cut_at.is_none() && started.elapsed() >= before {
            if acknowledged.len() < number as usize * 97 / 100 {
                return Err(Unfit(format!(
                    "{} of {number} writes failed before the partition",
                    number as usize - acknowledged.len()
                ))
                .into());
            }
            proxy.cut();
            cut_at = Some(Instant::now());
        }
        if cut_at.is_some_and(|at| at.elapsed() >= cut) {
            break;
        }
        number += 1;
        let mut taken = redis::cmd("SET").arg(number).arg("x").exec(&mut near).is_ok();
        if safeguard == Safeguard::Confirmed {
            taken &= redis::cmd("WAIT").arg(1).arg(100).query::<u32>(&mut near)? >= 1;
        }
        if taken {
            acknowledged.push(number);
        }
    }
    redis::cmd("REPLICAOF").arg("NO").arg("ONE").exec(&mut far)?;
    // The old primary rejoins as a replica and discards its own writes.
    redis::cmd("REPLICAOF")
        .arg("127.0.0.1")
        .arg(replica.port)
        .exec(&mut near)?;
    wait_for_sync(&mut near)?;
    let mut there = redis::pipe();
    for number in &acknowledged {
        there.cmd("EXISTS").arg(*number);
    }
    let there: Vec<u32> = there.query(&mut near)?;
    Ok(there.iter().filter(|found| **found == 0).count())
}

/// Waits until a replica has synced with its primary.
fn wait_for_sync(replica: &mut redis::Connection) -> Result<()> {
    let started = Instant::now();
    loop {
        let state: String = redis::cmd("INFO").arg("replication").query(replica)?;
        if state.contains("master_link_status:up") {
            return Ok(());
        }
        if started.elapsed() > Duration::from_secs(20) {
            return Err(Unfit("a Redis replica did not finish syncing within 20 s".into()).into());
        }
        thread::sleep(Duration::from_millis(20));
    }
}
