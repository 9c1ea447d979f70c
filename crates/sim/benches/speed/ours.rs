//! The three benchmark scenarios, written against the public API.

use super::{Check, Done};
use sim::{Arrival, Cx, Discipline, Dist, Id, Node, Sim, Station, Time, TimerId, ms, ns, secs, us};

/// Mean time of one hop: uniform over 1 to 2,000 µs, so 1,000.5 µs with a standard deviation of 577 µs.
pub(crate) fn mean_hop(end_ns: u64, hops: u64, tokens: u64) -> Check {
    let error = 577.0 / (hops as f64).sqrt() + 2.0; // plus tokens in flight at the end
    let got = tokens as f64 * end_ns as f64 / hops as f64 / 1e3;
    Check { what: "mean hop, µs", got, want: 1_000.5, error }
}

/// Mean wait of the M/M/8 queue, by Erlang C. Waits are strongly correlated at 90% load: the standard error was
/// measured over many runs.
pub(crate) fn mean_wait(sum_ns: u64, customers: u64) -> Check {
    let error = 250.0 / (customers as f64).sqrt();
    Check { what: "mean wait, ms", got: sum_ns as f64 / customers as f64 / 1e6, want: 8.769, error }
}

/// A ping times out if it or its ack is lost (1 − 0.99² = 1.99%).
pub(crate) fn share_lost(lost: u64, pings: u64) -> Check {
    let error = (1.99_f64 * 98.01 / pings as f64).sqrt();
    Check { what: "lost, %", got: 100.0 * lost as f64 / pings as f64, want: 1.99, error }
}

/// Starts with this many tokens and forwards every token it receives.
struct Ring(u64);

impl Node for Ring {
    type Msg = u32;

    fn start(&mut self, cx: &mut Cx<'_, u32>) {
        (0..self.0).for_each(|_| cx.send(cx.me(), cx.me()));
    }

    fn message(&mut self, _: Id, token: u32, cx: &mut Cx<'_, u32>) {
        cx.send((cx.me() + 1) % 64, token);
    }
}

pub(crate) fn ring(hops: u64, tokens: u64, trace: bool) -> Done {
    let mut sim = Sim::new(1, Dist::Uniform(us(1), us(2_000)));
    (0..64).for_each(|_| _ = sim.add(Ring(tokens / 64)));
    sim.trace(trace);
    sim.run_events(hops);
    Done { events: sim.events(), check: mean_hop(sim.now().as_ns(), hops, tokens) }
}

struct Desk {
    station: Station<Time>,
    remaining: u64,
    waited: u64,
}

impl Desk {
    const ARRIVE: u64 = 0;
    const DONE: u64 = 1;

    fn serve(cx: &mut Cx<'_, ()>) {
        let work = cx.rng().exponential(ms(10));
        cx.set_timer(cx.stretch(work), Self::DONE);
    }
}

impl Node for Desk {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        let gap = cx.rng().exponential(ns(10_000_000 * 10 / 72));
        cx.set_timer(gap, Self::ARRIVE);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, ()>) {
        if tag == Self::ARRIVE {
            self.remaining -= 1;
            if self.remaining > 0 {
                self.start(cx);
            }
            if let Arrival::Start(_) = self.station.arrive(cx.now()) {
                Self::serve(cx);
            }
        } else if let Some(since) = self.station.leave() {
            self.waited += (cx.now() - since).as_ns();
            Self::serve(cx);
        }
    }
}

pub(crate) fn queue(customers: u64, trace: bool) -> Done {
    let mut sim = Sim::new(2, Dist::Constant(Time::ZERO));
    sim.add(Desk { station: Station::new(8, usize::MAX, Discipline::Fifo), remaining: customers, waited: 0 });
    sim.trace(trace);
    sim.run_until(Time::MAX);
    Done { events: sim.events(), check: mean_wait(sim.node(0).waited, customers) }
}

#[derive(Clone, Copy)]
enum Gossip {
    Ping(u32),
    Ack(u32),
}

struct Peer {
    others: u64,
    pings: u32,
    lost: u32,
    timeout: Option<TimerId>,
}

impl Peer {
    const TICK: u64 = 0;
    const TIMEOUT: u64 = 1;

    /// Sends with 1% loss.
    fn send(to: Id, msg: Gossip, cx: &mut Cx<'_, Gossip>) {
        if !cx.rng().chance(0.01) {
            cx.send(to, msg);
        }
    }
}

impl Node for Peer {
    type Msg = Gossip;

    fn start(&mut self, cx: &mut Cx<'_, Gossip>) {
        let after = ns(cx.rng().below(0, ms(200).as_ns()));
        cx.set_timer(after, Self::TICK);
    }

    fn message(&mut self, from: Id, msg: Gossip, cx: &mut Cx<'_, Gossip>) {
        match msg {
            Gossip::Ping(id) => Self::send(from, Gossip::Ack(id), cx),
            Gossip::Ack(id) => {
                if id == self.pings
                    && let Some(timer) = self.timeout.take()
                {
                    cx.cancel(timer);
                }
            }
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Gossip>) {
        if tag == Self::TIMEOUT {
            self.lost += 1;
            self.timeout = None;
            return;
        }
        let other = cx.rng().below(0, self.others) as Id;
        self.pings += 1;
        Self::send(other + Id::from(other >= cx.me()), Gossip::Ping(self.pings), cx);
        self.timeout = Some(cx.set_timer(ms(100), Self::TIMEOUT));
        cx.set_timer(ms(200), Self::TICK);
    }
}

pub(crate) fn gossip(seconds: u64, nodes: u64, trace: bool) -> Done {
    let mut sim = Sim::new(3, Dist::Exponential { mean: ms(1) });
    for _ in 0..nodes {
        sim.add(Peer { others: nodes - 1, pings: 0, lost: 0, timeout: None });
    }
    sim.trace(trace);
    sim.run_until(secs(seconds));
    let (lost, pings) = sim
        .nodes()
        .iter()
        .fold((0, 0), |(l, p), n| (l + u64::from(n.lost), p + u64::from(n.pings)));
    Done { events: sim.events(), check: share_lost(lost, pings) }
}
