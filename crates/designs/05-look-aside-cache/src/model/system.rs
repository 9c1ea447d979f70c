//! The simulated system: web servers, a look-aside cache, and a database that can handle only a small share of the
//! load.

mod caches;
mod database;
pub(crate) mod journal;
mod measure;
mod popularity;

pub use caches::Caches;
pub(crate) use caches::STALE_THRESHOLD;
pub use database::Database;
pub use measure::{SLICE, Slice, Totals, ratio};
pub(crate) use popularity::Popularity;

use crate::model::policy::Policy;
use design_kit::Simulation;
use sim::parts::Key;
use sim::{Dist, Sim, Time, ms, secs, us};
use std::ops::{Deref, DerefMut};

/// When the fault starts in the lab and in every scenario.
pub(crate) const FAULT_START: Time = secs(10);

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// Requests per second.
    pub rate: f64,
    /// The number of keys. Popularity follows Zipf's law: the kth key gets 1/k of the first key's traffic.
    pub keys: u32,
    /// The number of cache nodes.
    pub nodes: u32,
    /// How many nodes restart cold.
    pub cold_nodes: u32,
    /// When the fault starts.
    pub fault_start: Time,
    /// The TTL of a cache entry.
    pub ttl: Time,
    /// How many queries the database runs concurrently.
    pub concurrency: usize,
    /// The mean service time of a query.
    pub service_time: Time,
    /// The one-way network latency to the database.
    pub network: Time,
    /// The timeout, for both users and web servers.
    pub timeout: Time,
    /// Whether a result that arrives after the timeout is still cached.
    pub stores_late_results: bool,
    /// How many times per second the ten hottest keys change. Each change makes their entries stale.
    pub change_rate: f64,
    /// Whether each hot key changes at its own random times, instead of all ten changing together at fixed intervals.
    pub independent_changes: bool,
    /// How long the database returns only errors, starting at `fault_start`.
    pub outage: Time,
    /// The measurement period.
    pub measured_period: (Time, Time),
    /// No request arrives after this.
    pub end: Time,
}

impl Default for System {
    /// The system in the brief, with no fault.
    fn default() -> Self {
        System {
            rate: 2_000.0,
            keys: 20_000,
            nodes: 20,
            cold_nodes: 0,
            fault_start: FAULT_START,
            ttl: secs(600),
            concurrency: 10,
            service_time: ms(100),
            network: us(500),
            timeout: secs(1),
            stores_late_results: false,
            change_rate: 0.0,
            independent_changes: false,
            outage: Time::ZERO,
            measured_period: (FAULT_START, secs(100)),
            end: secs(100),
        }
    }
}

impl System {
    /// The database's capacity, in queries/s.
    pub fn capacity(&self) -> f64 {
        self.concurrency as f64 / self.service_time.as_secs()
    }
}

/// A message between the web servers and the database.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A query for a key.
    Query(Key, u32),
    /// The query's result.
    Response(Key, u32),
    /// An error.
    Error(Key),
}

sim::nodes! {
    /// A node. Node 0 is the web servers together with the cache.
    pub enum Part: Msg { Caches, Database }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct SystemRun {
    simulation: Simulation<Part>,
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
    /// Sets up a run.
    pub fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(system.network));
        sim.add(Caches::new(system, policy, seed).into());
        sim.add(Database::new(system).into());
        SystemRun { simulation: Simulation::new(sim) }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        self.sim.only::<Caches>().totals.clone()
    }
}
