//! Golden hashes of reference runs, for checking determinism across builds and platforms.

use crate::fault::{Fault, FaultKind, FaultTarget, FaultTemplate, Generator, Schedule};
use crate::{Clock, Cx, Disk, Dist, Id, Latencies, Node, Quantiles, Sim, Time, TimerId, ms, secs};

const PEERS: Id = 24;
const TICK: u64 = 0;
const TIMEOUT: u64 = 1;

/// Pings random peers and records round-trip times.
#[derive(Clone, Debug)]
struct Peer {
    gap: Dist,
    ping: u64,
    sent_at: Time,
    timeout: Option<TimerId>,
    took: Latencies,
}

#[derive(Clone, Copy, Debug)]
enum Msg {
    Ping(u64),
    Ack(u64),
}

impl Node for Peer {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        let gap = self.gap.sample(cx.rng());
        cx.set_timer(gap, TICK);
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Ping(ping) => cx.send(from, Msg::Ack(ping)),
            Msg::Ack(ping) if ping == self.ping => {
                if let Some(timer) = self.timeout.take() {
                    cx.cancel(timer);
                }
                self.took.record(cx.now() - self.sent_at);
            }
            Msg::Ack(late) => cx.note(|| format!("late answer to {late}")),
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag == TIMEOUT {
            self.timeout = None;
            cx.note(|| self.ping);
            return;
        }
        self.ping += 1;
        self.sent_at = cx.now();
        let other = (cx.me() + 1 + cx.rng().below(0, u64::from(PEERS) - 1) as Id) % PEERS;
        cx.send(other, Msg::Ping(self.ping));
        if let Some(earlier) = self.timeout.replace(cx.set_timer(cx.stretch(ms(8)), TIMEOUT)) {
            cx.cancel(earlier);
        }
        let gap = self.gap.sample(cx.rng());
        cx.set_timer(cx.stretch(gap), TICK);
    }
}

/// Hashes a 3 s gossip run with 24 peers, six distributions, timeouts, slowdowns and an outage.
///
/// The hash is identical on every platform. The native tests pin it for seed 1, and the browser can check the same
/// value. If it changes, every recorded run changes too.
pub fn trace_hash(seed: u64) -> u64 {
    let mut sim = Sim::new(seed, Dist::Exponential { mean: ms(1) });
    let measured = Quantiles::new(&[(0.0, ms(5)), (0.5, ms(20)), (0.99, ms(80)), (1.0, ms(400))]);
    let gaps = [
        Dist::Constant(ms(21)),
        Dist::Uniform(ms(10), ms(30)),
        Dist::Exponential { mean: ms(20) },
        Dist::LogNormal { median: ms(20), sigma: 0.8 },
        Dist::Pareto { least: ms(10), alpha: 1.5 },
        Dist::Empirical(measured.expect("the table is a fixed one, and in order")),
    ];
    for gap in gaps.iter().cycle().take(PEERS as usize) {
        sim.add(Peer { gap: gap.clone(), ping: 0, sent_at: Time::ZERO, timeout: None, took: Latencies::new() });
    }
    sim.faults(Schedule(vec![
        Fault { who: FaultTarget::One(3), what: FaultKind::Down, from: ms(500), lasting: ms(700) },
        Fault {
            who: FaultTarget::Some(vec![4, 5]),
            what: FaultKind::Slow { factor: 2.5 },
            from: ms(800),
            lasting: ms(900),
        },
        Fault {
            who: FaultTarget::All,
            what: FaultKind::Slow { factor: 1.1 },
            from: ms(1_000),
            lasting: ms(200),
        },
    ]));
    sim.trace(true);
    sim.run_until(secs(3));
    let mut took = Latencies::new();
    sim.nodes().iter().for_each(|peer| took.merge(&peer.took));
    let points = took.cdf(50).into_iter().map(|(t, share)| t.as_ns() ^ share.to_bits());
    let numbers = points.chain([took.quantile(0.99).as_ns(), took.mean().as_ns()]);
    numbers.fold(sim.take_trace().hash(), mix)
}

fn mix(hash: u64, word: u64) -> u64 {
    let hash = (hash ^ word).wrapping_mul(0x0000_0100_0000_01b3);
    hash ^ (hash >> 32)
}

const REPLICAS: Id = 6;

/// A log replica that forwards its last synced record to a random peer.
#[derive(Clone, Debug, Default)]
struct Replica {
    disk: Disk<u64>,
    lost: u64,
}

impl Node for Replica {
    type Msg = u64;

    fn start(&mut self, cx: &mut Cx<'_, u64>) {
        cx.set_timer_by_clock(ms(20), u64::MAX);
    }

    fn message(&mut self, _: Id, record: u64, cx: &mut Cx<'_, u64>) {
        self.disk.write(record);
        cx.note(|| self.disk.pending() as u64);
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, u64>) {
        if tag == u64::MAX {
            self.disk.write(cx.clock().as_ns());
            let latency = cx.rng().exponential(ms(4));
            cx.set_timer(cx.stretch(latency), self.disk.sync_begin());
            self.start(cx);
            return;
        }
        self.disk.sync_done(tag);
        let other = (cx.me() + 1 + cx.rng().below(0, u64::from(REPLICAS) - 1) as Id) % REPLICAS;
        let last = self.disk.synced().last().copied().unwrap_or_default();
        cx.send_bytes(other, last, 40_000);
    }

    fn crash(&mut self) {
        self.lost += self.disk.crash().len() as u64;
    }

    fn lose_disk(&mut self) {
        self.lost += self.disk.all().len() as u64;
        self.disk = Disk::new();
    }
}

/// Hashes a 5 s run that covers links, partitions, crashes, disks and clocks under a generated schedule.
///
/// It is pinned in the same way as [`trace_hash`].
pub fn fault_hash(seed: u64) -> u64 {
    let kinds = vec![
        FaultTemplate::Slow { most: 5.0 },
        FaultTemplate::Down,
        FaultTemplate::Crash,
        FaultTemplate::Cut,
        FaultTemplate::Partition,
    ];
    run_with_faults(&mut replicas(seed), seed, kinds)
}

/// Like [`fault_hash`], but covers message loss, duplication, reordering, pauses, clock jumps, disk loss and limited
/// bandwidth.
pub fn extended_fault_hash(seed: u64) -> u64 {
    let kinds = vec![
        FaultTemplate::Pause,
        FaultTemplate::ClockStep { most: ms(500) },
        FaultTemplate::DiskLoss,
        FaultTemplate::Loss { most: 0.3 },
        FaultTemplate::Duplicate { most: 0.3 },
        FaultTemplate::Reorder { most: ms(60) },
    ];
    let mut sim = replicas(seed);
    sim.bandwidth(FaultTarget::Some(vec![0, 1]), FaultTarget::All, 4_000_000);
    run_with_faults(&mut sim, seed, kinds)
}

/// Replicas at two sites, with skewed clocks.
fn replicas(seed: u64) -> Sim<Replica> {
    let mut sim = Sim::new(seed, Dist::Exponential { mean: ms(1) });
    for id in 0..REPLICAS {
        sim.add(Replica::default());
        let drift_ppm = (f64::from(id) - 2.5) * 130.7;
        sim.set_clock(id, Clock { ahead: ms(3) * u64::from(id), drift_ppm });
    }
    sim.links(&[0, 1, 2], &[3, 4, 5], Dist::LogNormal { median: ms(31), sigma: 0.1 });
    sim
}

/// Runs under generated faults, and hashes the trace and final state.
fn run_with_faults(sim: &mut Sim<Replica>, seed: u64, kinds: Vec<FaultTemplate>) -> u64 {
    let generator = Generator {
        nodes: (0..REPLICAS).collect(),
        kinds,
        incidents: 25,
        from: ms(200),
        until: ms(4_500),
        lasting: Dist::Pareto { least: ms(50), alpha: 1.5 },
    };
    sim.faults(Schedule::generate(seed, &generator));
    sim.trace(true);
    sim.run_until(secs(5));
    let trace = sim.take_trace();
    let arrivals = trace
        .messages()
        .into_iter()
        .map(|m| m.received_at.unwrap_or(Time::MAX).as_ns());
    let kept = sim
        .nodes()
        .iter()
        .map(|k| k.disk.synced().iter().fold(k.lost, |h, record| mix(h, *record)));
    arrivals.chain(kept).fold(trace.hash(), mix)
}
