//! R1: measures etcd's leader election time after the leader is killed.

mod model;

use super::servers::{ETCD, Etcd, get, parse_u64, span};
use crate::check::{Check, Expectation, Metric, Samples, Settings, expects, intervals, mean, widen};
use crate::machine::{Busy, Host, Server, Unfit};
use anyhow::Result;
use model::Rules;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

pub(super) static CHECK: Check = Check {
    id: "R1",
    title: "An election in etcd",
    question: "A three-node etcd cluster loses its leader. How long does it take to elect a new one?",
    page: "reality/r1-election.md",
    needs: &[(&ETCD, "3.4")],
    trial: "one leader failure per trial",
    trials: (24, 12),
    seconds: |trials| 3.0 + 1.5 * f64::from(trials),
    metrics: &[
        Metric {
            key: "mean",
            text: "mean time without a leader",
            unit: "ms",
            digits: 0,
            judged: true,
            values: "without_leader_ms",
            of: |samples| mean(&samples["without_leader_ms"]),
        },
        Metric {
            key: "beyond",
            text: "elections that take longer than twice the election timeout",
            unit: "%",
            digits: 0,
            judged: true,
            values: "",
            of: |samples| {
                let all = &samples["without_leader_ms"];
                let long = all.iter().filter(|t| **t > 2.0 * samples["time_out_ms"][0]).count();
                100.0 * long as f64 / all.len().max(1) as f64
            },
        },
    ],
    assumes: &[
        "each node counts time in ticks of one heartbeat interval, and picks a new random timeout of 1 to 2 times the configured value for each election",
        "a node refuses to vote if it heard from the leader less than one election timeout ago",
        "network and disk latency are negligible compared with a tick",
        "the leader dies at a random moment between two heartbeats",
    ],
    limitations: "All three nodes run on one machine and share one clock. A real network, a slow disk or a busy host makes elections longer and more frequent.",
    calibrate,
    expect,
    measure,
};

/// etcd's defaults are 1,000 and 100 ms. These values make runs 3× faster, and the result scales with them.
const TIMEOUT_MS: f64 = 300.0;
const HEARTBEAT_MS: f64 = 30.0;
/// How often to poll the survivors for a new leader.
const POLL_INTERVAL: Duration = Duration::from_millis(2);

fn calibrate(_: &Host, versions: &BTreeMap<String, String>, setting: &mut Settings) -> Result<()> {
    let version = versions.get(ETCD.name).map_or("", String::as_str);
    let mut parts = version.split('.').map(|p| p.parse().unwrap_or(0));
    let version: (u32, u32) = (parts.next().unwrap_or(0), parts.next().unwrap_or(0));
    setting.extend([
        ("time_out_ms".into(), TIMEOUT_MS),
        ("heartbeat_ms".into(), HEARTBEAT_MS),
        // Pre-vote is enabled by default since etcd 3.5.
        ("pre_vote".into(), f64::from(u8::from(version >= (3, 5)))),
    ]);
    Ok(())
}

fn expect(setting: &Settings) -> Vec<Expectation> {
    let (timeout, heartbeat) = (get(setting, "time_out_ms"), get(setting, "heartbeat_ms"));
    let trials = get(setting, "trials") as u64;
    let of = |election: &(dyn Fn(u64) -> f64 + Sync)| {
        let [average, beyond] = intervals(|seed| {
            let all: Vec<f64> = (0..trials).map(|k| election(seed * 10_000 + k)).collect();
            let long = all.iter().filter(|t| **t > 2.0 * timeout).count();
            [mean(&all), 100.0 * long as f64 / trials as f64]
        });
        // The model omits network latency, vote persistence and our polling, measured at 5 to 15 ms in total.
        [widen(average, 15.0), beyond]
    };
    let rules = Rules { timeout, heartbeat, lease: true, pre_vote: get(setting, "pre_vote") > 0.0 };
    let etcd = of(&|seed| model::election(rules, seed));
    let textbook = of(&|seed| model::textbook(timeout, heartbeat, seed));
    let both = |key, i: usize| {
        [
            expects(
                key,
                "etcd model: counts ticks, and refuses votes shortly after a heartbeat",
                etcd[i],
            ),
            expects(
                key,
                "textbook: the node whose random timeout expires first wins",
                textbook[i],
            ),
        ]
    };
    [both("mean", 0), both("beyond", 1)].concat()
}

struct Cluster {
    members: Vec<Etcd>,
    names: Vec<(String, u16)>,
    servers: Vec<Server>,
}

impl Cluster {
    fn start(host: &Host, setting: &Settings) -> Result<Cluster> {
        let members: Vec<Etcd> = (0..3)
            .map(|_| Etcd::new(Duration::from_millis(500)))
            .collect::<Result<_>>()?;
        let names: Vec<_> = members
            .iter()
            .enumerate()
            .map(|(i, m)| (format!("m{i}"), m.peers))
            .collect();
        let mut cluster = Cluster { members, names, servers: Vec::new() };
        for number in 0..3 {
            let server = cluster.start_member(host, setting, number)?;
            cluster.servers.push(server);
        }
        for (server, member) in cluster.servers.iter_mut().zip(&cluster.members) {
            server.ready(|| member.answers())?;
        }
        Ok(cluster)
    }

    fn start_member(&self, host: &Host, setting: &Settings, number: usize) -> Result<Server> {
        let name = &self.names[number].0;
        let mut command = self.members[number].command(&host.path(name), name, &self.names)?;
        command
            .args(["--election-timeout", &get(setting, "time_out_ms").to_string()])
            .args(["--heartbeat-interval", &get(setting, "heartbeat_ms").to_string()]);
        host.start(name, &mut command)
    }

    /// Returns a member's id, its leader's id (0 for none) and its term.
    fn state(&self, member: usize) -> Result<(u64, u64, u64)> {
        let status = self.members[member].request("maintenance/status", &json!({}))?;
        let leader = status.get("leader").map_or(Ok(0), parse_u64)?;
        Ok((
            parse_u64(&status["header"]["member_id"])?,
            leader,
            parse_u64(&status["raftTerm"])?,
        ))
    }

    /// Waits until all members agree on a leader, and returns its index and term.
    fn settled(&self) -> Result<(usize, u64)> {
        let started = Instant::now();
        while started.elapsed() < Duration::from_secs(20) {
            let states: Vec<_> = (0..3).filter_map(|m| self.state(m).ok()).collect();
            if let [first, ..] = states[..]
                && states.len() == 3
                && first.1 != 0
                && states.iter().all(|s| (s.1, s.2) == (first.1, first.2))
                && let Some(leader) = states.iter().position(|s| s.0 == first.1)
            {
                return Ok((leader, first.2));
            }
            thread::sleep(Duration::from_millis(20));
        }
        Err(Unfit("the three etcd nodes did not agree on a leader within 20 s".into()).into())
    }
}

fn measure(host: &Host, setting: &Settings) -> Result<Samples> {
    let mut cluster = Cluster::start(host, setting)?;
    let mut rng = sim::Stream::new(get(setting, "seed") as u64, 1);
    let mut times = Vec::new();
    for _ in 0..get(setting, "trials") as u32 {
        let (leader, term) = cluster.settled()?;
        // Kill the leader at a random phase of the heartbeat interval.
        let heartbeat = span(setting, "heartbeat_ms");
        thread::sleep(heartbeat.mul_f64(8.0 + rng.unit()));
        if cluster.state(leader)?.2 != term {
            return Err(
                Busy("the leader changed before the check could kill it; this machine is too busy".into()).into(),
            );
        }
        let started = Instant::now();
        cluster.servers[leader].kill()?;
        let left: Vec<usize> = (0..3).filter(|m| *m != leader).collect();
        let elected = |member: &usize| {
            cluster
                .state(*member)
                .is_ok_and(|(_, leader, now)| leader != 0 && now > term)
        };
        while !left.iter().any(elected) {
            if started.elapsed() > Duration::from_secs(30) {
                return Err(Unfit("the two surviving nodes did not elect a leader within 30 s".into()).into());
            }
            thread::sleep(POLL_INTERVAL);
        }
        times.push((started.elapsed().as_secs_f64() * 1e4).round() / 10.0);
        let put: Value = json!({"key": "a2V5", "value": "dmFsdWU="});
        cluster.members[left[0]].request("kv/put", &put)?;
        cluster.servers[leader] = cluster.start_member(host, setting, leader)?;
    }
    Ok([
        ("without_leader_ms".to_string(), times),
        ("time_out_ms".to_string(), vec![get(setting, "time_out_ms")]),
    ]
    .into())
}
