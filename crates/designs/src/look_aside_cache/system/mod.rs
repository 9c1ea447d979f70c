//! The simulated system: web servers that look into a cache first, cache nodes, and a database that can do far less.

mod caches;
mod database;
mod measure;

pub use caches::Caches;
pub use database::Database;
pub use measure::{SLICE, Slice, Totals, ratio};

use super::policy::Policy;
use crate::run::Run;
use sim::parts::Key;
use sim::{Dist, Sim, Time};

/// Everything that defines a run, but the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// Requests that users make in a second.
    pub rate: f64,
    /// Values that they ask for: the k-th is asked for one k-th as often as the first.
    pub values: u32,
    /// Cache nodes.
    pub nodes: u32,
    /// How many of them are replaced by empty ones …
    pub emptied: u32,
    /// … at this moment.
    pub at: Time,
    /// How long a copy is fresh.
    pub lifetime: Time,
    /// Queries that the database works on at once.
    pub slots: usize,
    /// Mean time that one takes.
    pub work: Time,
    /// Delay between web servers and database, one way.
    pub network: Time,
    /// How long users, and web servers, wait for the database.
    pub patience: Time,
    /// Is an answer that comes too late for those who waited put into the cache all the same?
    pub late_stored: bool,
    /// How often in a second the ten values that are asked for most are changed. Their copies are not fresh any more then.
    pub changes: f64,
    /// For how long the database gives nothing but errors, from `at` on.
    pub away: Time,
    /// Requests made in this span are judged.
    pub judged: (Time, Time),
    /// No request arrives after this.
    pub end: Time,
}

impl System {
    /// Queries a second that the database can answer.
    pub fn capacity(&self) -> f64 {
        self.slots as f64 / self.work.as_secs()
    }
}

/// A message between the web servers and the database.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A query for a value.
    Query(Key, u32),
    /// Its answer.
    Answer(Key, u32),
    /// An error.
    Error(Key),
}

sim::nodes! {
    /// A participant. The caches, with the web servers before them, are node 0.
    pub enum Part: Msg { Caches, Database }
}

/// A run under way.
pub type SystemRun = Run<Part, System>;

impl SystemRun {
    /// Sets a run up.
    pub fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(system.network));
        sim.add(Caches::new(system, policy, seed).into());
        sim.add(Database::new(system).into());
        Run::of(sim, system.clone())
    }

    /// What was measured.
    pub fn totals(&self) -> Totals {
        self.sim.only::<Caches>().totals.clone()
    }
}
