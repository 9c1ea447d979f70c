//! The simulated system: a fleet of nodes with shards on local disks, its faults, and the controller that repairs it.
//!
//! Everything happens on whole minutes. Shard placement and faults have their own random streams, so two policies face
//! the same events and differ only in their decisions.

mod faults;
mod fleet;
pub(crate) mod journal;
mod measure;
pub(crate) mod shards;

pub(crate) use faults::Incident;
pub(crate) use fleet::Fleet;
pub use measure::{Minute, Outcome};

use crate::model::policy::Answer;
use design_kit::Simulation;
use sim::{Dist, Sim, Time, secs};

/// The number of nodes in the fleet.
pub const NODES: usize = 200;
/// How many nodes must be serving to carry the load.
pub const NEEDED: u32 = 150;
/// The number of nodes in a rack.
pub const RACK_SIZE: usize = 10;
/// When an incident begins.
pub const INCIDENT_START: Time = minutes(10);

/// A duration of `n` minutes.
pub const fn minutes(n: u64) -> Time {
    secs(n.saturating_mul(60))
}

/// A duration of `n` hours.
pub const fn hours(n: u64) -> Time {
    secs(n.saturating_mul(3_600))
}

/// Converts a time to minutes.
pub(crate) fn in_minutes(time: Time) -> f64 {
    time.as_secs() / 60.0
}

/// Why a node fails its health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// It stops serving for a few minutes, and recovers by itself or with either repair.
    Transient,
    /// It stops serving until either repair.
    Hung,
    /// Its hardware and disk are gone. Only a replacement helps.
    Dead,
    /// The check itself is wrong. The node keeps serving, and no repair clears the alarm.
    FalseAlarm,
    /// An update has broken its health agent, but it keeps serving. Either repair clears the alarm, but from the start of
    /// the incident, every node hangs [`System::works_for`] after it boots.
    BadUpdate,
    /// Its rack is unreachable for [`System::partition_lasts`], with its disks intact. A replacement is reachable.
    Partitioned,
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The fault that strikes many nodes at [`INCIDENT_START`], if any.
    pub incident: Option<Fault>,
    /// How many random nodes it strikes, unless it strikes racks.
    pub nodes: usize,
    /// How many random racks [`Fault::Dead`] or [`Fault::Partitioned`] strikes.
    pub racks: usize,
    /// Each victim is struck at a random time within this period.
    pub spread_over: Time,
    /// How long [`Fault::Partitioned`] lasts.
    pub partition_lasts: Time,
    /// With [`Fault::BadUpdate`], how long a node works after each boot.
    pub works_for: Time,
    /// The number of shards. Each has three replicas, in different racks.
    pub shards: usize,
    /// The number of transient faults a day.
    pub transients: u64,
    /// How long the run continues after [`System::start`].
    pub length: Time,
}

impl System {
    /// When the incident begins, or zero if there is none.
    pub fn start(&self) -> Time {
        self.incident.map_or(Time::ZERO, |_| INCIDENT_START)
    }

    /// When the run ends.
    pub fn end(&self) -> Time {
        self.start() + self.length
    }
}

/// One run of the system.
pub struct SystemRun {
    pub(crate) simulation: Simulation<Fleet>,
}

impl SystemRun {
    /// Creates a run without starting it.
    pub fn new(system: &System, policy: Answer, seed: u64) -> SystemRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Fleet::new(system, policy, seed));
        SystemRun { simulation: Simulation::new(sim) }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn outcome(&self) -> &Outcome {
        &self.simulation.sim.node(0).outcome
    }
}

/// Draws `count` different numbers below `total`.
fn sample(total: usize, count: usize, rng: &mut sim::Stream) -> Vec<usize> {
    let mut remaining: Vec<usize> = (0..total).collect();
    let draw = |_| remaining.swap_remove(rng.below(0, remaining.len() as u64) as usize);
    (0..count.min(total)).map(draw).collect()
}
