//! The simulated system: load balancers, servers and faults.
//!
//! Each request has its own random stream, which decides its load balancer, its service time and whether a faulty
//! server fails it. Two policies therefore see the same workload, and differ only in where they send it.

pub(crate) mod journal;
mod load_balancers;
mod measure;
mod server;

pub use load_balancers::LoadBalancers;
pub(crate) use load_balancers::Outcome;
pub use measure::{Slice, Totals, ratio};
pub use server::Server;

use crate::model::policy::Policy;
use design_kit::Simulation;
use sim::parts::Key;
use sim::{Dist, Sim, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// A fault on a range of servers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fault {
    /// The index of the first affected server.
    pub first: u32,
    /// The number of affected servers.
    pub servers: u32,
    /// The fraction of requests that an affected server fails.
    pub fails: f64,
    /// The latency of an error. An error doesn't occupy a worker.
    pub takes: Time,
    /// Whether a failed request gets no response at all.
    pub hangs: bool,
    /// The factor by which the service time of the other requests increases.
    pub slowdown: f64,
    /// When it begins.
    pub from: Time,
    /// How long it lasts.
    pub lasting: Time,
}

impl Fault {
    /// The first server fails every request in 1 ms, from 5 s on.
    pub const FAST: Fault = Fault {
        first: 0,
        servers: 1,
        fails: 1.0,
        takes: ms(1),
        hangs: false,
        slowdown: 1.0,
        from: secs(5),
        lasting: Time::MAX,
    };

    fn includes(&self, server: u32) -> bool {
        (self.first..self.first + self.servers).contains(&server)
    }

    /// Whether the fault affects a server at a given time.
    pub(crate) fn affects(&self, server: u32, now: Time) -> bool {
        self.includes(server) && (self.from..self.from + self.lasting).contains(&now)
    }
}

/// Everything that defines a run, except the policy and the seed. The default is the brief's system, with no faults.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The number of servers.
    pub servers: u32,
    /// Workers per server. Further requests wait in its queue.
    pub workers: usize,
    /// The mean service time, which is exponentially distributed.
    pub service_time: Time,
    /// The request rate, as a fraction of the servers' total capacity.
    pub load: f64,
    /// The number of load balancers. Each has its own policy, and knows only about the requests that it sent.
    pub balancers: u32,
    /// How often a policy's in-flight counts are refreshed. Zero means that they are always current.
    pub count_refresh: Time,
    /// How often weights are updated.
    pub refresh: Time,
    /// The window over which responses and latencies are counted.
    pub window: Time,
    /// How long a load balancer waits for a server before it returns an error.
    pub timeout: Time,
    /// One-way latency between a load balancer and a server.
    pub network: Time,
    /// The background error rate: the fraction of requests that fail in 1 ms on any server.
    pub errors: f64,
    /// The faults to inject.
    pub faults: Vec<Fault>,
    /// Whether a faulty server's health check turns red. A check exercises less of a server than a request does.
    pub fails_health_check: bool,
    /// The measurement period.
    pub measured_period: (Time, Time),
    /// No request arrives after this.
    pub end: Time,
}

impl System {
    /// The servers' total capacity, in requests per second.
    pub fn capacity(&self) -> f64 {
        f64::from(self.servers) * self.workers as f64 / self.service_time.as_secs()
    }

    /// The request rate, per second.
    pub fn rate(&self) -> f64 {
        self.load * self.capacity()
    }

    /// Whether any fault affects a server at a given time.
    pub(crate) fn is_faulty(&self, server: u32, now: Time) -> bool {
        self.faults.iter().any(|f| f.affects(server, now))
    }
}

/// A message between a balancer and a server.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A request.
    Request {
        /// Identifies the request.
        key: Key,
        /// Its service time.
        work: Time,
        /// A uniform random number that decides whether a faulty server fails it.
        failure_draw: f64,
    },
    /// A successful response.
    Response(Key),
    /// An error.
    Error(Key),
}

sim::nodes! {
    /// A node. [`LoadBalancers`], which contains all the load balancers, is node 0.
    pub enum Part: Msg { LoadBalancers, Server }
}

/// A run of the system.
pub struct SystemRun {
    simulation: Simulation<Part>,
    system: System,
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
    /// Sets up a run. `policy` is called once for each load balancer.
    pub fn new(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(system.network));
        sim.add(LoadBalancers::new(system, policy, seed).into());
        for number in 0..system.servers {
            sim.add(Server::new(system, number).into());
        }
        SystemRun { simulation: Simulation::new(sim), system: system.clone() }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Self {
        self.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        let mut totals = self.sim.only::<LoadBalancers>().totals.clone();
        totals.span =
            self.now().min(self.system.measured_period.1).min(self.system.end) - self.system.measured_period.0;
        self.sim
            .each::<Server>()
            .for_each(|server| totals.busy_time += server.busy_time);
        totals
    }
}
