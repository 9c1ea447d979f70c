//! A deterministic discrete-event simulator for distributed systems, with fault injection and tracing.
//!
//! # Overview
//!
//! A [`Sim`] owns nodes of one type, a network and an event queue, and dispatches events in time order. A [`Node`] is a
//! state machine with handlers for start, message, timer, crash and restart. All its effects go through a [`Cx`]:
//! sending messages, setting and cancelling timers, reading its clock and drawing random numbers.
//!
//! | Item | Purpose |
//! |---|---|
//! | [`Time`] | an instant or duration in integer nanoseconds; see [`ns`], [`us`], [`ms`], [`secs`] |
//! | [`Stream`] | random numbers, one independent stream for each node, one for the network and one for each link |
//! | [`Dist`], [`Quantiles`] | parametric and empirical distributions of durations |
//! | [`Sim::link`], [`Sim::links`] | per-link latency overrides |
//! | [`Sim::bandwidth`] | shared channels with limited bandwidth |
//! | [`Station`] | a server with workers, a bounded queue, priorities and deadlines |
//! | [`Disk`] | a log that loses unsynced records in a crash |
//! | [`Clock`] | a local clock with offset and drift |
//! | [`Schedule`] | faults as data, which can be [generated](Schedule::generate) and [shrunk](fault::shrink()) |
//! | [`Properties`] | safety, liveness and coverage assertions |
//! | [`Latencies`] | a latency histogram |
//! | [`parts`] | reusable components: arrivals, retrying clients, pools, caches, metrics |
//! | [`sweep()`] | parallel runs on all cores |
//! | [`Trace`] | an ordered event log, including [each message's delivery](Trace::messages) |
//!
//! # A two-node protocol
//!
//! A client pings a server until it has ten acks, retrying after a 5 ms timeout. The server is down for the first 12
//! ms.
//!
//! ```
//! use sim::fault::{Fault, Schedule, FaultKind, FaultTarget};
//! use sim::{Cx, Dist, Id, Node, Sim, Time, TimerId, ms, secs, us};
//!
//! #[derive(Clone, Copy)]
//! enum Msg { Ping(u64), Ack(u64) }
//!
//! /// Both roles in one type. The server is stateless.
//! enum Peer {
//!     Client { other: Id, sent: u64, acked: u64, timeout: Option<TimerId> },
//!     Server,
//! }
//!
//! impl Peer {
//!     fn ping(&mut self, cx: &mut Cx<'_, Msg>) {
//!         if let Peer::Client { other, sent, timeout, .. } = self {
//!             *sent += 1;
//!             cx.send(*other, Msg::Ping(*sent));
//!             *timeout = Some(cx.set_timer(ms(5), 0));
//!         }
//!     }
//! }
//!
//! impl Node for Peer {
//!     type Msg = Msg;
//!
//!     fn start(&mut self, cx: &mut Cx<'_, Msg>) {
//!         self.ping(cx);
//!     }
//!
//!     fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
//!         match (self, msg) {
//!             (Peer::Server, Msg::Ping(n)) => cx.send(from, Msg::Ack(n)),
//!             (me @ Peer::Client { .. }, Msg::Ack(n)) => {
//!                 let Peer::Client { sent, acked, timeout, .. } = me else { unreachable!() };
//!                 if n != *sent { return } // an ack for an earlier attempt
//!                 timeout.take().into_iter().for_each(|timer| cx.cancel(timer));
//!                 *acked += 1;
//!                 if *acked == 10 { cx.stop() } else { me.ping(cx) }
//!             }
//!             _ => unreachable!("only servers get pings, and only clients get acks"),
//!         }
//!     }
//!
//!     fn timer(&mut self, _tag: u64, cx: &mut Cx<'_, Msg>) {
//!         self.ping(cx);
//!     }
//! }
//!
//! let mut sim = Sim::new(7, Dist::Uniform(us(200), us(400))); // seed, one-way latency
//! let client = sim.add(Peer::Client { other: 1, sent: 0, acked: 0, timeout: None });
//! sim.add(Peer::Server);
//! let outage = Fault { who: FaultTarget::One(1), what: FaultKind::Down, from: Time::ZERO, lasting: ms(12) };
//! sim.faults(Schedule(vec![outage]));
//!
//! sim.run_until(secs(1));
//!
//! let Peer::Client { sent, acked, .. } = *sim.node(client) else { unreachable!() };
//! assert_eq!((sent, acked), (13, 10)); // pings at 0, 5 and 10 ms were lost
//! assert!(sim.now() > ms(15) && sim.now() < ms(24)); // ten round trips after the ping at 15 ms
//! ```
//!
//! # A queue
//!
//! Customers arrive at random (7.2 a second) at a counter with eight clerks who need 1 s on average. Erlang's C formula
//! gives the mean wait.
//!
//! ```
//! use sim::{Arrival, Cx, Discipline, Dist, Id, Latencies, Node, Sim, Station, Time, secs};
//!
//! const ARRIVE: u64 = 0;
//! const DONE: u64 = 1;
//!
//! struct Counter { station: Station<Time>, remaining: u64, waits: Latencies }
//!
//! impl Counter {
//!     fn serve(&mut self, since: Time, cx: &mut Cx<'_, ()>) {
//!         self.waits.record(cx.now() - since);
//!         let work = cx.rng().exponential(secs(1));
//!         cx.set_timer(cx.stretch(work), DONE); // longer while a fault slows this node
//!     }
//! }
//!
//! impl Node for Counter {
//!     type Msg = ();
//!
//!     fn start(&mut self, cx: &mut Cx<'_, ()>) {
//!         let gap = cx.rng().exponential(secs(10) / 72);
//!         cx.set_timer(gap, ARRIVE);
//!     }
//!
//!     fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}
//!
//!     fn timer(&mut self, tag: u64, cx: &mut Cx<'_, ()>) {
//!         if tag == ARRIVE {
//!             self.remaining -= 1;
//!             if self.remaining > 0 { self.start(cx) }
//!             match self.station.arrive(cx.now()) {
//!                 Arrival::Start(since) => self.serve(since, cx),
//!                 Arrival::Queued => {}
//!                 Arrival::Rejected(_) => unreachable!("this queue has no bound"),
//!             }
//!         } else if let Some(since) = self.station.leave() {
//!             self.serve(since, cx);
//!         }
//!     }
//! }
//!
//! let customers = 100_000;
//! let mut sim = Sim::new(1, Dist::Constant(Time::ZERO)); // no messages, so no latency
//! let station = Station::new(8, usize::MAX, Discipline::Fifo);
//! sim.add(Counter { station, remaining: customers, waits: Latencies::new() });
//! sim.run_until(Time::MAX);
//!
//! // Erlang C for 8 servers, load 0.9: 70% have to wait, 1.25 s on average, so 0.877 s over all.
//! let (servers, load) = (8.0, 0.9);
//! let blocked = (1..=8).fold(1.0, |b, n| 7.2 * b / (n as f64 + 7.2 * b));
//! let waiting = blocked / (1.0 - load * (1.0 - blocked));
//! let mean = waiting / (servers * (1.0 - load));
//! // The mean of 10⁵ autocorrelated waits has a standard error of 0.08 s.
//! assert!((sim.node(0).waits.mean().as_secs() - mean).abs() < 0.24);
//! ```
//!
//! # Faults
//!
//! | [`FaultKind`](fault::FaultKind) | Effect | Applied |
//! |---|---|---|
//! | `Slow` | work takes longer | when the node calls [`Cx::stretch`] |
//! | `Down` | messages are dropped and timers are held | on delivery |
//! | `Crash` | like `Down`, but memory and timers are lost | at the start; restarts at the end |
//! | `DiskLoss` | like `Crash`, and the disk is wiped | at the start |
//! | `Pause` | messages and timers are held while the clock runs | on delivery |
//! | `ClockAhead`, `ClockBehind` | the clock jumps, then jumps back | at the start and end |
//! | `Cut` | a one-way network partition | on send |
//! | `Loss`, `Duplicate`, `Delay` | messages are dropped, duplicated, or delayed and reordered | on send |
//!
//! In a typical test, a [`Generator`](fault::Generator) produces a schedule for each seed, [`Properties`] check each
//! run, and [`shrink`](fault::shrink()) minimises a failing schedule. The seed and schedule then reproduce the failure.
//! A node loses only the state that its [`crash`](Node::crash) handler drops; durable state belongs on a [`Disk`].
//!
//! This node checks its clock before each write and stops when its lease expires at 10 s, even after a pause. A delayed
//! message or a backward clock jump breaks that guarantee:
//!
//! ```
//! use sim::fault::{Fault, Schedule, FaultKind, FaultTarget};
//! use sim::{Cx, Dist, Id, Node, Sim, Time, ms, secs};
//!
//! /// Writes to the store every second until its lease expires at 10 s.
//! #[derive(Default)]
//! struct Party { writes: Vec<Time> }
//!
//! impl Node for Party {
//!     type Msg = ();
//!     fn start(&mut self, cx: &mut Cx<'_, ()>) {
//!         if cx.me() == 0 { cx.set_timer(secs(1), 0); }
//!     }
//!     fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
//!         if cx.clock() < secs(10) { cx.send(1, ()); self.start(cx) }
//!     }
//!     fn message(&mut self, _: Id, (): (), cx: &mut Cx<'_, ()>) { self.writes.push(cx.now()) }
//! }
//!
//! let last_write = |what| {
//!     let mut sim = Sim::new(1, Dist::Constant(ms(1)));
//!     (0..2).for_each(|_| _ = sim.add(Party::default()));
//!     sim.faults(Schedule(vec![Fault { who: FaultTarget::One(0), what, from: ms(8_500), lasting: secs(15) }]));
//!     sim.run_until(secs(60));
//!     *sim.node(1).writes.last().unwrap()
//! };
//! assert_eq!(last_write(FaultKind::Pause), ms(8_001)); // it checked the clock after resuming
//! let delay = FaultKind::Delay { to: FaultTarget::One(1), by: secs(4), jitter: Time::ZERO };
//! assert_eq!(last_write(delay), ms(13_001)); // the write was in flight when the lease expired
//! assert_eq!(last_write(FaultKind::ClockBehind { by: secs(5) }), ms(14_001)); // it trusted its clock
//! ```
//!
//! # Determinism
//!
//! Time is an integer, and simultaneous events run in scheduling order. Each node and each overridden link has its own
//! random stream, derived from the seed and its id. Logarithms and powers come from `libm` rather than the platform.
//! Nothing reads the wall clock or depends on hash order. The hashes in [`selfcheck`] verify this.

mod clock;
mod disk;
mod dist;
mod engine;
pub mod fault;
pub mod latencies;
mod network;
mod node;
mod normal;
mod occupancy;
pub mod parts;
pub mod properties;
mod quantiles;
mod queue;
mod rng;
pub mod selfcheck;
mod state;
pub mod station;
mod view;
// The WebAssembly build is single-threaded.
#[cfg(not(target_family = "wasm"))]
mod sweep;
pub mod time;
mod timers;
pub mod trace;

pub use clock::Clock;
pub use disk::Disk;
pub use dist::Dist;
pub use engine::Sim;
pub use fault::{Fault, Schedule};
pub use latencies::Latencies;
pub use node::{Cx, Node};
pub use occupancy::Occupancy;
pub use properties::Properties;
pub use quantiles::Quantiles;
pub use rng::Stream;
pub use station::{Arrival, Discipline, Station};
#[cfg(not(target_family = "wasm"))]
pub use sweep::{sweep, sweep_on};
pub use time::{Time, ms, ns, secs, us};
pub use timers::TimerId;
pub use trace::{Note, Trace};
pub use view::{DeliveryFailure, Health, NodeView};

/// A node's index, assigned from 0 by [`Sim::add`].
pub type Id = u32;
