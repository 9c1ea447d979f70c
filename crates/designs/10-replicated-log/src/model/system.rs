//! The simulated system: one partition on up to three brokers, and a producer that retries.
//!
//! It is all one node. The outcome depends on which broker has which records when a fault occurs, not on the individual
//! messages. The lab's fault schedules are fixed, so that a reader can work through them on paper.
//!
//! Reality check R3 covers the writes that asynchronous replication loses. No check covers the ISR, because none of
//! the checks' servers has one.

pub(crate) mod journal;
mod partition;
pub mod schedules;

use crate::model::policy::{Answer, Settings};
use design_kit::Simulation;
use partition::Partition;
pub(crate) use partition::TICK;
use schedules::ScheduledFault;
use sim::{Dist, Latencies, Sim, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// How long the producer writes records.
pub const WRITES: Time = secs(150);
/// How often a broker's machine flushes to disk in the background.
pub const FLUSH_EVERY: Time = secs(30);

/// Whether a broker's machine flushes in this tick. The machines take turns, starting 10 s into the run.
pub(crate) fn flushes_at(broker: usize, now: Time) -> bool {
    now.as_ns() % FLUSH_EVERY.as_ns() == (FLUSH_EVERY / 3 * ((broker as u64 + 1) % 3)).as_ns()
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The log's settings.
    pub settings: Settings,
    /// The faults.
    pub faults: Vec<ScheduledFault>,
    /// Records per second.
    pub rate: f64,
    /// How long the producer keeps retrying a record.
    pub delivery_timeout: Time,
    /// How long it takes to detect that a broker is down.
    pub crash_detection: Time,
    /// How long a hung follower stays in the ISR.
    pub max_replica_lag: Time,
    /// How long a replica takes to catch up.
    pub catch_up_time: Time,
    /// The mean round trip between the leader and its followers.
    pub replication_latency: Time,
}

impl Default for System {
    fn default() -> System {
        System {
            settings: Settings::RECOMMENDED,
            faults: Vec::new(),
            rate: 100.0,
            delivery_timeout: secs(15),
            crash_detection: secs(10),
            max_replica_lag: secs(30),
            catch_up_time: secs(2),
            replication_latency: ms(10),
        }
    }
}

/// The outcome for a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Acknowledged, and in the log once.
    Stored,
    /// Acknowledged, and not in the log.
    Lost,
    /// Timed out. It may or may not be in the log.
    TimedOut,
    /// Acknowledged, and in the log more than once.
    Duplicated,
}

/// The results of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// Records by their [`Fate`].
    pub fates: [u64; 4],
    /// Records that timed out but are in the log.
    pub stored_after_timeout: u64,
    /// Acknowledgement latencies.
    pub ack_latencies: Latencies,
}

sim::merge!(Totals { runs, fates, stored_after_timeout, ack_latencies });

impl Totals {
    /// Records per run with this fate.
    pub fn per_run(&self, fate: Fate) -> f64 {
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
        let mut totals = Totals { runs: 1, ack_latencies: self.sim.node(0).ack_latencies.clone(), ..Totals::default() };
        for (_, fate, in_log) in self.records() {
            totals.fates[fate as usize] += 1;
            totals.stored_after_timeout += u64::from(in_log && fate == Fate::TimedOut);
        }
        totals
    }
}
