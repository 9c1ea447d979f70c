//! The simulated system: processes that send requests, a dependency with a pool of workers, and faults at the
//! dependency.
//!
//! Each request has its own random stream, which picks its process and shard, and the service time, loss or error of
//! each attempt. Two policies therefore get identical workloads, and any difference is due to the policies.

mod clients;
pub(crate) mod journal;
mod measure;
mod server;

pub use clients::Clients;
pub(crate) use clients::{MAX_ATTEMPTS, MAX_BACKOFF, RECENT, RecentCounts};
pub use measure::{HEALTHY_SUCCESS_RATE, IMMEDIATE_BACKOFF, SLICE, Slice, Totals, WINDOW, ratio};
pub use server::Server;

use crate::model::policy::{Failure, Policy};
use design_kit::Simulation;
use sim::parts::Key;
use sim::{Dist, Id, Sim, Time, ms, secs, us};
use std::ops::{Deref, DerefMut};

/// A fault: a period in which the dependency's capacity is reduced.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Slowdown {
    /// When it begins.
    pub from: Time,
    /// How long it lasts.
    pub lasting: Time,
    /// The dependency's speed during the fault, as a fraction of normal: 0 is a stall, and 0.5 is half speed.
    pub speed: f64,
}

impl Slowdown {
    /// The stall in the brief.
    pub const STALL: Slowdown = Slowdown { from: secs(10), lasting: secs(10), speed: 0.0 };

    /// When it ends.
    pub fn end(&self) -> Time {
        self.from + self.lasting
    }

    /// The end of the fault, rounded up to a whole second, because measurements are per second.
    pub fn end_rounded_up(&self) -> Time {
        SLICE * self.end().as_ns().div_ceil(SLICE.as_ns())
    }

    /// When work that starts now completes.
    pub(crate) fn completion_time(&self, now: Time, work: Time) -> Time {
        let before = self.from - now;
        if work <= before || now >= self.end() {
            return now + work;
        }
        let remaining = work - before;
        let affected_from = now.max(self.from);
        let achievable = (self.end() - affected_from).scale(self.speed);
        if remaining <= achievable {
            affected_from + remaining.scale(1.0 / self.speed)
        } else {
            self.end() + (remaining - achievable)
        }
    }
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The number of processes that call the dependency. Each has its own instance of the policy.
    pub processes: u32,
    /// Requests per second across all processes, with Poisson arrivals.
    pub rate: f64,
    /// The timeout for each attempt.
    pub timeout: Time,
    /// How many times the layer above calls a process for the same request. It has no retry budget.
    pub calls: u32,
    /// How long a user waits. A later response counts as a failure.
    pub user_deadline: Time,
    /// The number of shards. Each request needs one of them.
    pub shards: u32,
    /// Whether each shard has its own workers and queue. Otherwise, all workers share one queue.
    pub own_queues: bool,
    /// The number of workers at the dependency.
    pub workers: usize,
    /// The mean service time, which is exponentially distributed.
    pub service_time: Time,
    /// The queue size. Further attempts are rejected.
    pub queue: usize,
    /// Whether the queue is LIFO.
    pub is_lifo: bool,
    /// Whether an attempt is removed from the queue when it times out.
    pub cancels_queued: bool,
    /// The one-way network latency.
    pub network: Time,
    /// The fraction of attempts that never get a response.
    pub lost: f64,
    /// The fraction of attempts that fail immediately, without occupying a worker.
    pub failing: f64,
    /// The period to which `failing` is confined. With `None`, it applies throughout the run.
    pub error_burst: Option<(Time, Time)>,
    /// Whether one shard is down, so that every attempt that needs it fails immediately.
    pub dead_shard: bool,
    /// Which shard that is.
    pub dead_shard_number: u32,
    /// A stall or slowdown of the whole dependency.
    pub slowdown: Option<Slowdown>,
    /// The measurement period. Latency is recorded for the requests that arrive in it.
    pub measured_period: (Time, Time),
    /// No request arrives after this.
    pub end: Time,
    /// How long the run continues after the last user's deadline, so that late retries are counted.
    pub follow_up: Time,
}

impl Default for System {
    /// The system in the brief, with no fault.
    fn default() -> Self {
        System {
            processes: 10,
            rate: 400.0,
            timeout: secs(1),
            calls: 1,
            user_deadline: secs(10),
            shards: 10,
            own_queues: false,
            workers: 50,
            service_time: ms(100),
            queue: usize::MAX,
            is_lifo: false,
            cancels_queued: false,
            network: us(500),
            lost: 0.0,
            failing: 0.0,
            error_burst: None,
            dead_shard: false,
            dead_shard_number: 0,
            slowdown: None,
            measured_period: (Time::ZERO, Time::MAX),
            end: secs(30),
            follow_up: Time::ZERO,
        }
    }
}

impl System {
    /// The dependency's capacity, in attempts/s.
    pub fn capacity(&self) -> f64 {
        self.workers as f64 / self.service_time.as_secs()
    }

    /// When the stall, slowdown or error burst ends, if there is one.
    pub(crate) fn fault_end(&self) -> Option<Time> {
        let burst_end = self.error_burst.map(|(_, end)| end);
        self.slowdown.map(|fault| fault.end()).or(burst_end)
    }

    /// The fraction of the attempts sent at this time that fail immediately.
    fn error_rate_at(&self, now: Time) -> f64 {
        match self.error_burst {
            Some((from, to)) if !(from..to).contains(&now) => 0.0,
            _ => self.failing,
        }
    }

    fn servers(&self) -> u32 {
        if self.own_queues { self.shards } else { 1 }
    }

    /// The node that serves a shard. Node 0 is the processes.
    fn server_of(&self, shard: u32) -> Id {
        if self.own_queues { 1 + shard } else { 1 }
    }
}

/// A message between a process and the dependency.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// An attempt.
    Request {
        /// Identifies the attempt.
        key: Key,
        /// Its service time, or `None` if it fails immediately.
        work: Option<Time>,
    },
    /// The response, with the failure if there was one.
    Response(Key, Option<Failure>),
    /// Cancels an attempt that has timed out.
    Cancel(Key),
}

sim::nodes! {
    /// A node: all the processes, or one of the dependency's servers.
    pub enum Part: Msg { Clients, Server }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct SystemRun {
    simulation: Simulation<Part>,
    end: Time,
}

impl Deref for SystemRun {
    type Target = Simulation<Part>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for SystemRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl SystemRun {
    /// Sets up a run. `policy` is called once for each process.
    pub fn new(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(system.network));
        sim.add(Clients::new(system, policy, seed).into());
        for _ in 0..system.servers() {
            sim.add(Server::new(system).into());
        }
        SystemRun { simulation: Simulation::new(sim), end: system.end }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        let mut totals = self.sim.only::<Clients>().totals.clone();
        let seconds = self.end.as_ns().div_ceil(SLICE.as_ns());
        totals.slices.resize(seconds as usize, Slice::default());
        for server in self.sim.each::<Server>() {
            for (slice, second) in totals.slices.iter_mut().zip(&server.seconds) {
                slice.completed += u64::from(second.completed);
                slice.started += u64::from(second.started);
                slice.waits_us += second.waits.as_us();
            }
        }
        totals
    }
}
