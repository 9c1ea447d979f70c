//! The benchmark's simulated workloads: a queue, and a register with clients.

use super::Waits;
use judge::register::{Did, MOST, Op};
use sim::{Arrival, Cx, Discipline, Dist, Id, Node, Sim, Station, Time, ms, secs, us};

/// One server at 80% load.
struct Desk {
    station: Station<Time>,
    waited: Time,
    most: Time,
    served: u64,
}

impl Desk {
    const ARRIVE: u64 = 0;
    const DONE: u64 = 1;

    fn serve(&mut self, since: Time, cx: &mut Cx<'_, ()>) {
        let wait = cx.now() - since;
        self.waited += wait;
        self.most = self.most.max(wait);
        self.served += 1;
        let work = cx.rng().exponential(ms(8));
        cx.set_timer(work, Self::DONE);
    }
}

impl Node for Desk {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        let gap = cx.rng().exponential(ms(10));
        cx.set_timer(gap, Self::ARRIVE);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, ()>) {
        let next = if tag == Self::DONE {
            self.station.leave()
        } else {
            self.start(cx);
            match self.station.arrive(cx.now()) {
                Arrival::Start(since) => Some(since),
                _ => None,
            }
        };
        if let Some(since) = next {
            self.serve(since, cx);
        }
    }
}

/// Simulates the queue for one minute.
pub(crate) fn queue(seed: u64) -> Waits {
    let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
    let station = Station::new(1, usize::MAX, Discipline::Fifo);
    sim.add(Desk { station, waited: Time::ZERO, most: Time::ZERO, served: 0 });
    sim.run_until(secs(60));
    let desk = sim.node(0);
    Waits { mean: desk.waited / desk.served.max(1), most: desk.most, served: desk.served }
}

/// Node 0 is the register. The others are clients, which record their histories.
enum Peer {
    Register(u32),
    Client(Vec<Op>),
}

const CLIENTS: usize = 8;

impl Peer {
    /// Issues a read, or a write of a unique value.
    fn call(&mut self, cx: &mut Cx<'_, Did>) {
        let Peer::Client(seen) = self else { return };
        if seen.len() == MOST / CLIENTS {
            return;
        }
        let did = if cx.rng().chance(0.5) {
            Did::Write((cx.me() as usize * MOST + seen.len()) as u32)
        } else {
            Did::Read(0)
        };
        seen.push(Op { did, call: cx.now().as_ns(), back: None });
        cx.send(0, did);
    }
}

impl Node for Peer {
    type Msg = Did;

    fn start(&mut self, cx: &mut Cx<'_, Did>) {
        self.call(cx);
    }

    fn message(&mut self, from: Id, did: Did, cx: &mut Cx<'_, Did>) {
        match (&mut *self, did) {
            (Peer::Register(value), Did::Write(new)) => {
                *value = new;
                cx.send(from, did);
            }
            (Peer::Register(value), Did::Read(_)) => cx.send(from, Did::Read(*value)),
            (Peer::Client(seen), _) => {
                let op = seen.last_mut().expect("an answer comes after its call");
                (op.did, op.back) = (did, Some(cx.now().as_ns()));
                self.call(cx);
            }
        }
    }

    fn timer(&mut self, _: u64, _: &mut Cx<'_, Did>) {}
}

/// Generates the longest history that the linearizability checker accepts.
pub(crate) fn register(seed: u64) -> Vec<Op> {
    let mut sim = Sim::new(seed, Dist::Uniform(us(100), ms(10)));
    sim.add(Peer::Register(0));
    (0..CLIENTS).for_each(|_| _ = sim.add(Peer::Client(Vec::new())));
    sim.run_until(secs(1));
    let seen = sim.nodes().iter().filter_map(|peer| match peer {
        Peer::Register(_) => None,
        Peer::Client(seen) => Some(seen),
    });
    seen.flatten().copied().collect()
}
