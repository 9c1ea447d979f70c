//! Simulates clients that contend for one row, to compare backoff strategies.
//!
//! It follows the simulator published with Brooker's *Exponential backoff and jitter* (2015). A client reads the row
//! and its version, then writes conditionally on that version. If the version has changed, the write fails, and the
//! client starts again after a backoff. Network latency is the absolute value of N(10, 2) ms. Only writes count as
//! calls.

use models::{Model, exactly, input, output};
use sim::{Cx, Dist, Id, Node, Sim, Stream, Time, ms};

const BASE_MS: f64 = 5.0;
const CAP_MS: f64 = 2_000.0;

/// Computes the backoff after a failed write from the exponential backoff and the previous backoff, all in ms.
type Backoff = fn(exponential: f64, previous: f64, rng: &mut Stream) -> f64;

/// The strategies, in the order of the experiment's outputs.
const BACKOFFS: [Backoff; 5] = [
    |_, _, _| 0.0,
    |exponential, _, _| exponential,
    |exponential, _, rng| exponential / 2.0 + rng.unit() * exponential / 2.0,
    |exponential, _, rng| rng.unit() * exponential,
    |_, previous, rng| (BASE_MS + rng.unit() * (3.0 * previous - BASE_MS)).min(CAP_MS),
];

/// A message between a client and the row.
#[derive(Clone, Copy)]
enum Msg {
    Read,
    Version(u64),
    Write(u64),
    Written(bool),
}

/// A node.
enum Participant {
    Row {
        version: u64,
        calls: u64,
    },
    Client {
        backoff: Backoff,
        exponential: f64,
        previous: f64,
    },
}

/// The row is the first node.
const ROW: Id = 0;
/// A client's only timer, which starts an attempt.
const START: u64 = 0;

/// Draws a latency of |N(10, 2)| ms, using the Box–Muller transform.
fn delay(rng: &mut Stream) -> Time {
    let (a, b) = (1.0 - rng.unit(), rng.unit());
    let normal = libm::sqrt(-2.0 * libm::log(a)) * libm::cos(2.0 * std::f64::consts::PI * b);
    Time::from_ms_f64((10.0 + 2.0 * normal).abs())
}

impl Node for Participant {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        if let Participant::Client { .. } = self {
            cx.set_timer(ms(0), START);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match (self, msg) {
            (Participant::Row { version, .. }, Msg::Read) => cx.send(from, Msg::Version(*version)),
            (Participant::Row { version, calls }, Msg::Write(read_version)) => {
                *calls += 1;
                let is_current = *version == read_version;
                *version += u64::from(is_current);
                cx.send(from, Msg::Written(is_current));
            }
            (Participant::Client { .. }, Msg::Version(read_version)) => cx.send(ROW, Msg::Write(read_version)),
            (Participant::Client { backoff, exponential, previous }, Msg::Written(false)) => {
                *exponential = (2.0 * *exponential).min(CAP_MS);
                *previous = backoff(*exponential, *previous, cx.rng());
                cx.set_timer(Time::from_ms_f64(*previous), START);
            }
            _ => {}
        }
    }

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, Msg>) {
        cx.send(ROW, Msg::Read);
    }
}

/// Counts the calls until every client has updated the row once.
fn calls(clients: u32, backoff: Backoff, seed: u64) -> u64 {
    let mut rng = Stream::new(seed, u64::MAX);
    // The engine draws delays from quantiles: a sorted sample of |N(10, 2)| ms.
    let mut table: Vec<Time> = (0..4_096).map(|_| delay(&mut rng)).collect();
    table.sort_unstable();
    let steps = table.len() as f64 - 1.0;
    let quantiles: Vec<(f64, Time)> = table.iter().enumerate().map(|(i, t)| (i as f64 / steps, *t)).collect();
    let network = sim::Quantiles::new(&quantiles).expect("a sorted table is a table of quantiles");
    let mut sim = Sim::new(seed, Dist::Empirical(network));
    sim.add(Participant::Row { version: 0, calls: 0 });
    for _ in 0..clients {
        sim.add(Participant::Client { backoff, exponential: BASE_MS, previous: BASE_MS });
    }
    sim.run_until(Time::MAX);
    let Participant::Row { calls, .. } = sim.node(ROW) else {
        unreachable!("the first node is the row");
    };
    *calls
}

/// Brooker, *Exponential backoff and jitter*, 2015: the calls needed for every client to update a shared row once.
pub const CONTENTION: Model = Model {
    id: "retry_storm.contention",
    title: "Calls needed for every client to update the same row once",
    tex: "",
    source: "brooker2015",
    inputs: &[
        input("clients", "Clients", "", (1.0, 100.0, 200.0), true),
        input("runs", "Runs to average", "", (1.0, 20.0, 100.0), true),
    ],
    outputs: &[
        output("none", "Calls with no backoff", "", 0),
        output("exponential", "Calls with exponential backoff", "", 0),
        output("equal", "Calls with equal jitter", "", 0),
        output("full", "Calls with full jitter", "", 0),
        output("decorrelated", "Calls with decorrelated jitter", "", 0),
        output(
            "full_to_exponential",
            "Calls with full jitter ÷ calls with exponential backoff alone",
            "",
            2,
        ),
    ],
    run: |values| {
        let [clients, runs] = exactly(values)?;
        let [none, exponential, equal, full, decorrelated] = BACKOFFS.map(|backoff| {
            let calls: u64 = (1..=runs as u64).map(|seed| calls(clients as u32, backoff, seed)).sum();
            calls as f64 / runs
        });
        Ok(vec![none, exponential, equal, full, decorrelated, full / exponential])
    },
};
