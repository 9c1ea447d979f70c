//! The simulated system: a fleet of machines that share the same data, a change to that data, and the store that
//! machines load it from when they start.
//!
//! Faults, spikes and unrelated restarts have their own random streams. Two policies therefore face the same events,
//! and differ only in their decisions.

mod fleet;
pub(crate) mod journal;
mod measure;
pub(crate) mod sampling;
mod store;

pub use fleet::Fleet;
pub use measure::{Minute, Outcome, Totals};
pub use store::Store;

use crate::model::policy::Policy;
use design_kit::Simulation;
use sim::{Dist, Id, Sim, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// A duration of `n` minutes.
pub const fn minutes(n: u64) -> Time {
    secs(60 * n)
}

/// A duration of `n` hours.
pub const fn hours(n: u64) -> Time {
    secs(n.saturating_mul(3_600))
}

/// Converts a time to hours.
pub(crate) fn in_hours(t: Time) -> f64 {
    t.as_secs() / 3_600.0
}

/// A fault in a change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fault {
    /// How long a machine works with the rows before it begins to fail.
    pub after: Time,
    /// How long the error rate takes to ramp up to its final value.
    pub ramp: Time,
    /// The fraction of a machine's requests that eventually fail.
    pub fails: f64,
    /// Whether the machine goes into a crash loop instead.
    pub crashes: bool,
    /// The only affected region, or `None` if all are affected.
    pub region: Option<usize>,
}

impl Fault {
    /// When a machine that first read the rows at `read` begins to fail. In an unaffected region, it never does.
    fn onset(&self, read: Time, region: usize) -> Time {
        match self.region {
            Some(only) if only != region => Time::MAX,
            _ => read + self.after,
        }
    }

    /// The error rate that the fault causes on a running machine.
    fn failing(&self, read: Time, region: usize, now: Time) -> f64 {
        let onset = self.onset(read, region);
        if self.crashes || now < onset {
            return 0.0;
        }
        let gone = (now - onset).as_secs();
        self.fails * (gone / self.ramp.as_secs().max(1.0)).min(1.0)
    }
}

/// The sample size for a check that measures every request.
pub const EVERY_REQUEST: f64 = f64::INFINITY;

/// Share of the fleet in each region, in twentieths, the largest first.
pub const REGIONS: [u64; 5] = [8, 6, 3, 2, 1];

/// The regions of 20 consecutive machines, interleaved so that every stage has its share of each region.
const PATTERN: [u8; 20] = [0, 1, 0, 2, 1, 0, 3, 1, 0, 0, 1, 2, 0, 1, 3, 0, 2, 0, 1, 4];

/// Everything that defines a run, except the policy and the seed. The default is the brief's system, with a good
/// change.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The number of machines.
    pub machines: u32,
    /// The fraction of the fleet that has the change in each stage. After the last stage, every machine gets it.
    pub stages: Vec<f64>,
    /// The change's fault, if it has one.
    pub fault: Option<Fault>,
    /// Faults that take turns to replace `fault` in an exercise's runs. Empty if the fault does not vary.
    pub fault_variants: Vec<Fault>,
    /// When the changed rows are first read. No fault can appear before then.
    pub read_from: Time,
    /// How often a machine reads one of the changed rows, per hour, once they are read at all.
    pub reads: f64,
    /// The interval between calls to the policy.
    pub check_interval: Time,
    /// The number of requests that a check samples from each running machine. [`EVERY_REQUEST`] removes the sampling
    /// noise.
    pub sample_size: f64,
    /// The steady-state error rate, from 0 to 1.
    pub errors: f64,
    /// The mean time between error spikes that are unrelated to the change, or zero for none.
    pub spike_interval: Time,
    /// The mean time until a machine goes down for an unrelated reason. It recovers after ten minutes.
    pub unrelated_restart_interval: Time,
    /// Time from the decision until a rollback has reached every running machine.
    pub rollback_time: Time,
    /// Manual repairs per hour.
    pub repairs_per_hour: u32,
    /// The fleet-wide error rate at which the on-call engineer is paged, from 0 to 1.
    pub paging_threshold: f64,
    /// The time from the page until the engineer activates the kill switch, unless the change is gone by then.
    pub on_call_response_time: Time,
    /// The fraction of machines on which the kill switch works.
    pub kill_switch_coverage: f64,
    /// The restart interval of a machine that has no usable data.
    pub restart_interval: Time,
    /// The jitter of that interval, from 0 (none) to 1 (anything from zero to twice as long).
    pub jitter: f64,
    /// How long a starting machine waits for its data.
    pub load_timeout: Time,
    /// The number of loads that the store processes concurrently.
    pub store_concurrency: usize,
    /// Mean time that one load takes; exponentially distributed.
    pub mean_load_time: Time,
    /// End of the run, in whole minutes.
    pub end: Time,
}

impl System {
    /// The system for one of an exercise's runs. Taking turns covers the variants more evenly than a random draw.
    pub(crate) fn variant(&self, seed: u64) -> System {
        let turn = seed.checked_rem(self.fault_variants.len() as u64);
        let fault = turn.map(|turn| self.fault_variants[turn as usize]).or(self.fault);
        System { fault, ..self.clone() }
    }

    /// The region of a machine.
    pub(crate) fn region(machine: usize) -> usize {
        usize::from(PATTERN[machine % PATTERN.len()])
    }

    /// How many machines have the change in a stage; all of them after the last.
    pub(crate) fn reach(&self, stage: usize) -> usize {
        let all = self.machines as usize;
        let share = self.stages.get(stage).copied().unwrap_or(1.0);
        ((share * all as f64).round() as usize).clamp(1, all)
    }
}

/// A request for a machine's data. The store sends it back as the response.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    /// The machine's index.
    machine: u32,
    /// The restart that it belongs to.
    start: u32,
}

sim::nodes! {
    /// A node: the whole fleet, or the store that its machines load from.
    pub enum Part: Load { Fleet, Store }
}

const FLEET: Id = 0;
const STORE: Id = 1;

/// A run of the system.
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
        let mut sim = Sim::new(seed, Dist::Constant(ms(1)));
        sim.add(Fleet::new(system, policy, seed).into());
        sim.add(Store::new(system).into());
        SystemRun { simulation: Simulation::new(sim) }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Self {
        self.run_to_end();
        self
    }

    /// The outcome of [`SystemRun::finish`], without simulating the events that can no longer affect it.
    pub fn into_outcome(mut self) -> Outcome {
        const EVENTS_BETWEEN_LOOKS: u64 = 64;
        while self.advance(EVENTS_BETWEEN_LOOKS) {
            if let Part::Fleet(fleet) = self.sim.node_mut(FLEET)
                && fleet.is_settled()
            {
                fleet.skip_to_end();
                break;
            }
        }
        self.outcome().clone()
    }

    /// The measurements so far.
    pub fn outcome(&self) -> &Outcome {
        &self.sim.only::<Fleet>().outcome
    }
}
