//! Simulates an M/G/c queue with a configurable queue limit.

use super::{SEED, exactly};
use models::{Model, input, output};
use sim::{Arrival, Cx, Discipline, Dist, Id, Latencies, Node, Sim, Station, Time};

const ARRIVE: u64 = 0;
const DONE: u64 = 1;

/// The queue and its arrival process.
struct Counter {
    station: Station<Time>,
    /// The mean inter-arrival time.
    gap: Time,
    /// The fixed part of the service time, and the mean of its random part.
    service: (Time, Time),
    /// The fraction of requests that hold a worker until they time out, and that timeout.
    hangs: (f64, Time),
    to_come: u64,
    /// The end of the warm-up period. Earlier arrivals are not measured.
    from: Time,
    came: u64,
    waited: u64,
    refused: u64,
    hung: u64,
    waits: Latencies,
}

impl Counter {
    fn serve(&mut self, since: Time, cx: &mut Cx<'_, ()>) {
        let hangs = cx.rng().chance(self.hangs.0);
        let work = if hangs {
            self.hangs.1
        } else {
            self.service.0 + cx.rng().exponential(self.service.1)
        };
        if since >= self.from {
            let wait = cx.now() - since;
            self.waits.record(wait);
            self.waited += u64::from(wait > Time::ZERO);
            self.hung += u64::from(hangs);
        }
        cx.set_timer(work, DONE);
    }
}

impl Node for Counter {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        let gap = cx.rng().exponential(self.gap);
        cx.set_timer(gap, ARRIVE);
    }

    fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, ()>) {
        if tag == DONE {
            if let Some(since) = self.station.leave() {
                self.serve(since, cx);
            }
            return;
        }
        self.to_come -= 1;
        if self.to_come > 0 {
            self.start(cx);
        }
        let counts = cx.now() >= self.from;
        self.came += u64::from(counts);
        match self.station.arrive(cx.now()) {
            Arrival::Start(since) => self.serve(since, cx),
            Arrival::Queued => {}
            Arrival::Rejected(_) => self.refused += u64::from(counts),
        }
    }
}

/// Erlang's queueing model, extended with requests that hang.
pub(super) const COUNTER: Model = Model {
    id: "simulated.counter",
    title: "A worker pool with random arrivals, where some requests hang until a timeout",
    tex: "",
    source: "little1961",
    inputs: &[
        input("slots", "Workers", "", (1.0, 4.0, 2_000.0), true),
        input("places", "Queue capacity", "", (0.0, 1e6, 1e6), true),
        input("rate", "Arrival rate", "per second", (1e-3, 30.0, 1e5), false),
        input("service", "Mean service time", "ms", (1e-3, 100.0, 1e7), false),
        input(
            "random",
            "Random (exponential) share of the service time",
            "%",
            (0.0, 100.0, 100.0),
            false,
        ),
        input(
            "hangs",
            "Requests that hold a worker until the timeout",
            "%",
            (0.0, 0.0, 100.0),
            false,
        ),
        input("timeout", "Timeout for hung requests", "s", (0.0, 1.0, 1e5), false),
        input("customers", "Total requests", "", (100.0, 100_000.0, 2_000_000.0), true),
    ],
    outputs: &[
        output("admitted", "Requests that get a worker", "%", 1),
        output("served", "Requests that succeed", "%", 1),
        output("waits", "Share of admitted requests that have to wait", "%", 1),
        output("wait", "Mean queueing delay of admitted requests", "ms", 2),
    ],
    run: |values| {
        let [slots, places, rate, service, random, hangs, timeout, customers] = exactly(values)?;
        let random = random / 100.0;
        let gap = Time::from_ms_f64(1e3 / rate);
        let mut sim = Sim::new(SEED, Dist::Constant(Time::ZERO));
        let counter = sim.add(Counter {
            station: Station::new(slots as usize, places as usize, Discipline::Fifo),
            gap,
            service: (
                Time::from_ms_f64(service * (1.0 - random)),
                Time::from_ms_f64(service * random),
            ),
            hangs: (hangs / 100.0, Time::from_ms_f64(timeout * 1e3)),
            to_come: customers as u64,
            from: gap.scale(customers / 4.0),
            came: 0,
            waited: 0,
            refused: 0,
            hung: 0,
            waits: Latencies::new(),
        });
        sim.run_until(Time::MAX);
        let now = sim.node(counter);
        let share = |some: u64, all: u64| 100.0 * some as f64 / (all as f64).max(1.0);
        Ok(vec![
            share(now.came - now.refused, now.came),
            share(now.came - now.refused - now.hung, now.came),
            share(now.waited, now.waits.len()),
            if now.waits.is_empty() {
                0.0
            } else {
                now.waits.mean().as_ms()
            },
        ])
    },
};
