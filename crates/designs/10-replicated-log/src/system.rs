//! The simulated system: one partition on up to three brokers, and a producer that retries.
//!
//! It is all one node. The outcome depends on which broker has which records when a fault occurs, not on the individual
//! messages.

pub(crate) mod journal;
mod partition;
pub mod schedules;

use crate::policy::{Answer, Settings};
use design_kit::Simulation;
use partition::Partition;
pub(crate) use partition::TICK;
use schedules::Blow;
use sim::{Dist, Latencies, Sim, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// How long the producer writes records.
pub const WRITES: Time = secs(150);
/// How often a broker's machine flushes to disk in the background.
pub const FLUSH_EVERY: Time = secs(30);

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The log's settings.
    pub settings: Settings,
    /// The faults.
    pub blows: Vec<Blow>,
    /// Records per second.
    pub rate: f64,
    /// The delivery timeout: how long the producer keeps retrying a record.
    pub patience: Time,
    /// How long it takes to detect that a broker is down.
    pub notices: Time,
    /// How long a hung follower stays in the ISR.
    pub drops: Time,
    /// How long a replica takes to catch up.
    pub catches_up: Time,
    /// The mean round trip between the leader and its followers.
    pub copies: Time,
}

impl Default for System {
    fn default() -> System {
        System {
            settings: Settings::RECOMMENDED,
            blows: Vec::new(),
            rate: 100.0,
            patience: secs(15),
            notices: secs(10),
            drops: secs(30),
            catches_up: secs(2),
            copies: ms(10),
        }
    }
}

/// The outcome for a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Acknowledged, and in the log once.
    Kept,
    /// Acknowledged, and not in the log.
    Lost,
    /// Timed out. It may or may not be in the log.
    Refused,
    /// Acknowledged, and in the log more than once.
    Doubled,
}

/// The results of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// Records by their [`Fate`].
    pub fates: [u64; 4],
    /// Records that timed out but are in the log.
    pub there_anyway: u64,
    /// Acknowledgement latencies.
    pub times: Latencies,
}

sim::merge!(Totals { runs, fates, there_anyway, times });

impl Totals {
    /// Records per run with this fate.
    pub fn each(&self, fate: Fate) -> f64 {
        sim::parts::ratio(self.fates[fate as usize], self.runs)
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct SystemRun {
    simulation: Simulation<Partition>,
    pub(crate) system: System,
}

impl Deref for SystemRun {
    type Target = Simulation<Partition>;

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
    /// Sets up a run. A policy overrides how the settings accept writes and elect leaders.
    pub fn new(system: &System, policy: Option<Answer>, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        let policy = policy.unwrap_or_else(|| Box::new(system.settings));
        sim.add(Partition::new(system, policy, seed));
        SystemRun { simulation: Simulation::new(sim), system: system.clone() }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// Each change of leader, with its time.
    pub fn leaders(&self) -> &[(Time, Option<usize>)] {
        &self.sim.node(0).leaders
    }

    /// For each record that was acknowledged or timed out: when it was written, its fate, and whether it is in the log.
    pub fn records(&self) -> Vec<(Time, Fate, bool)> {
        self.sim.node(0).fates()
    }

    /// The results so far.
    pub fn totals(&self) -> Totals {
        let mut totals = Totals { runs: 1, times: self.sim.node(0).times.clone(), ..Totals::default() };
        for (_, fate, in_log) in self.records() {
            totals.fates[fate as usize] += 1;
            totals.there_anyway += u64::from(in_log && fate == Fate::Refused);
        }
        totals
    }
}
