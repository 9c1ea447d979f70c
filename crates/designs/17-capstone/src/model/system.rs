//! Simulates one partition of a proposal, with its readers, depots, caches, machines and logs, through one fault.
//!
//! Partitions are independent, so one node holds one partition's share of everything. Scans, cache misses, operations
//! and view updates are events. Cache hits take a fixed time and are counted in bulk. Arrivals use their own random
//! streams, so both proposals get the same scans.
//!
//! These arrivals don't use `sim::parts::Arrivals`, because they round differently and have a state-dependent rate.

mod machines;
pub(crate) mod measure;
mod reads;
mod scans;

pub use measure::{
    HEALTHY_SUCCESS_RATE, HIT_LATENCY, Slice, Totals, is_stale, is_still_unhealthy, over_time, time_to_recover,
};

use crate::model::sizing::{Choice, Fault, Proposal, WORKERS, World};
use design_kit::Simulation;
use measure::SLICE;
use sim::parts::{Cache, Capacity, Phases, Pool, slice_at};
use sim::{Cx, Discipline, Dist, Id, Node, NodeView, Sim, Stream, Time, ms, secs};
use std::collections::VecDeque;
use std::ops::{Deref, DerefMut};

/// A partition's configuration, workload and fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scenario {
    /// Load, rates and prices.
    pub world: World,
    /// The proposal and its sizing.
    pub choice: Choice,
    /// The load, as a fraction of the peak.
    pub load: f64,
    /// The fault.
    pub fault: Fault,
    /// When the fault begins.
    pub from: Time,
    /// When the fault ends.
    pub until: Time,
    /// When the run ends.
    pub end: Time,
}

impl Scenario {
    /// The brief's peak load, with a fault that begins after 15 s and lasts for `seconds`.
    pub fn new(choice: Choice, fault: Fault, seconds: u64) -> Scenario {
        let from = secs(15);
        let until = from + secs(seconds);
        Scenario { world: World::default(), choice, load: 1.0, fault, from, until, end: until + secs(1) }
    }
}

/// The capacity of each machine's queue. Further operations are rejected.
const QUEUE_CAPACITY: usize = 400;
/// The period at the start of a run that isn't measured.
const WARM_UP: Time = secs(5);
/// The interval at which cache hits are counted.
const COUNT: Time = ms(100);
/// The network latency between zones.
const CROSS_ZONE_LATENCY: Time = ms(1);

/// Timer tags. Lower values identify a machine's workers.
mod tag {
    pub(super) const READ: u64 = 1 << 32;
    pub(super) const SCAN: u64 = READ + 1;
    pub(super) const COUNT: u64 = READ + 2;
    pub(super) const POLL: u64 = READ + 3;
    /// The first of the apply tags, one for each region.
    pub(super) const APPLY: u64 = READ + 16;
}

/// The IDs of the random streams for arrivals, which no node uses.
const READS: u64 = u64::MAX - 3;
const SCANS: u64 = u64::MAX - 4;

/// The number of phases: warm-up, and before, during and after the fault.
pub const PHASES: usize = 4;
/// The phase before the fault.
pub const BEFORE: usize = 1;
/// The phase of the fault.
pub const DURING: usize = 2;

/// An operation at a machine.
#[derive(Clone, Copy, Debug)]
enum Job {
    /// A cache miss. If it will fill a cold entry, `cold` is the reader's home region.
    Read {
        arrived: Time,
        region: usize,
        cold: Option<usize>,
    },
    /// A write to one of A's replicas.
    Write { scan: usize },
    /// A write to one of a view's replicas.
    Applied,
}

/// A scan in A that is waiting for its replicas.
#[derive(Clone, Copy, Debug)]
struct PendingScan {
    arrived: Time,
    written: u32,
}

/// A scan that has been acknowledged but isn't visible yet.
#[derive(Clone, Copy, Debug)]
struct Unapplied {
    acknowledged: Time,
    /// The network latency to add to its visibility lag.
    transit: Time,
}

/// The scans that one of B's regions has yet to ship or apply.
#[derive(Clone, Debug, Default)]
struct Region {
    /// Appended to the log since it was last read.
    unread: Vec<Time>,
    /// In the log, but not yet shipped to the other region.
    unsent: Vec<Time>,
    /// Read from a log, and not yet applied.
    queue: VecDeque<Unapplied>,
    applying: bool,
}

/// The only node, which contains one partition.
pub struct Partition {
    scenario: Scenario,
    phases: Phases,
    reads: Stream,
    scans: Stream,
    machines: Vec<Pool<Job>>,
    pending: Vec<PendingScan>,
    regions: Vec<Region>,
    /// This partition's cache entries, indexed by the cache's region and then by the readers' home region.
    caches: [[Cache; 2]; 2],
    fault_started: bool,
    fault_ended: bool,
    stranded: u64,
    totals: Vec<Totals>,
    slices: Vec<Slice>,
}

impl Partition {
    fn new(scenario: &Scenario, seed: u64) -> Partition {
        let choice = scenario.choice;
        let hot = scenario.world.hot_parcels / f64::from(choice.partitions.max(1)) / choice.proposal.regions() as f64;
        let own = Cache::warm(scenario.world.hit_rate.fraction(), hot);
        // A region caches its own readers' entries. With two replicas, it also caches the other region's.
        let others = Cache { lacks: if choice.cache_copies >= 2 { 0.0 } else { hot }, ..own };
        let machine = Pool::new(Capacity { slots: WORKERS, queue: QUEUE_CAPACITY, discipline: Discipline::Fifo });
        Partition {
            scenario: *scenario,
            phases: Phases(vec![WARM_UP, scenario.from, scenario.until, scenario.end]),
            reads: Stream::new(seed, READS),
            scans: Stream::new(seed, SCANS),
            machines: vec![machine; choice.proposal.machines()],
            pending: Vec::new(),
            regions: vec![Region::default(); choice.proposal.regions()],
            caches: [[own, others], [others, own]],
            fault_started: false,
            fault_ended: false,
            stranded: 0,
            totals: vec![Totals::default(); PHASES],
            slices: Vec::new(),
        }
    }

    fn is_multi_region(&self) -> bool {
        self.scenario.choice.proposal == Proposal::Regions
    }

    /// The measurements of the phase that contains a time.
    fn totals(&mut self, at: Time) -> &mut Totals {
        &mut self.totals[self.phases.of(at).min(PHASES - 1)]
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.slices, SLICE, at)
    }

    fn is_active(&self, fault: Fault, at: Time) -> bool {
        self.scenario.fault == fault && at >= self.scenario.from && at < self.scenario.until
    }

    fn is_region_down(&self, region: usize, at: Time) -> bool {
        region == 0 && self.is_active(Fault::Region, at)
    }

    fn is_up(&self, machine: usize, at: Time) -> bool {
        let copies = self.scenario.choice.proposal.copies();
        !(self.is_region_down(machine / copies, at) || machine == 0 && self.is_active(Fault::Zone, at))
    }

    /// The region that serves the clients from `home`, if any does. Clients don't fail back.
    fn serving_region(&self, home: usize, at: Time) -> Option<usize> {
        if self.scenario.fault != Fault::Region || home != 0 || at < self.scenario.from {
            return Some(home);
        }
        if self.is_multi_region() && at >= self.scenario.from + self.scenario.world.failover_time {
            return Some(1);
        }
        (at >= self.scenario.until).then_some(home)
    }

    /// Whether a request's leader was in the failed zone and hasn't been replaced yet. A third of the leaders are
    /// there. In B, this affects only the first region.
    fn is_leaderless(&mut self, region: usize, at: Time, cx: &mut Cx<()>) -> bool {
        region == 0
            && self.is_active(Fault::Zone, at)
            && at < self.scenario.from + self.scenario.world.election_time
            && cx.rng().chance(1.0 / 3.0)
    }

    /// Applies the one-off effects of the fault's start and end: lost cache entries and stranded scans.
    fn apply_fault(&mut self, at: Time) {
        if !self.fault_started && at >= self.scenario.from {
            self.fault_started = true;
            let single = self.scenario.choice.cache_copies < 2;
            match self.scenario.fault {
                Fault::Zone if single => {
                    let zones = self.scenario.choice.proposal.copies() as f64;
                    self.caches[0][0].lacks = self.caches[0][0].hot / zones;
                }
                // With two cache replicas, B's frontends use the other region's caches.
                Fault::ColdCaches if single || !self.is_multi_region() => self.empty_caches(),
                Fault::Region => {
                    self.stranded = self.unreplicated_scans(self.scenario.from);
                    // The region loses its queued work.
                    self.regions[0].queue.clear();
                }
                _ => {}
            }
        }
        if !self.fault_ended && at >= self.scenario.until {
            self.fault_ended = true;
            if self.scenario.fault == Fault::Region {
                self.empty_caches();
            }
        }
    }

    /// Restarts the first region's caches cold.
    fn empty_caches(&mut self) {
        self.caches[0].iter_mut().for_each(|cache| cache.lacks = cache.hot);
    }

    /// Sets a timer, unless the run is over by then.
    fn set_timer(&self, after: Time, tag: u64, cx: &mut Cx<()>) {
        if cx.now() + after < self.scenario.end {
            cx.set_timer(after, tag);
        }
    }

    /// Counts the scans that the first region has acknowledged by `at` but not shipped. Shipped scans always arrive.
    fn unreplicated_scans(&self, at: Time) -> u64 {
        self.regions[0].unsent.iter().filter(|t| **t <= at).count() as u64
    }
}

impl Node for Partition {
    type Msg = ();

    fn look(&self, _: Time) -> NodeView {
        NodeView { kind: "machine", ..NodeView::of::<Self>() }
    }

    fn start(&mut self, cx: &mut Cx<()>) {
        self.next_read(cx);
        self.next_scan(cx);
        cx.set_timer(COUNT, tag::COUNT);
        if self.is_multi_region() {
            // Poll at a random offset, so that polls don't line up with the fault.
            let first = self.scenario.world.poll_interval.scale(cx.rng().unit());
            cx.set_timer(first, tag::POLL);
        }
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        self.apply_fault(cx.now());
        match tag {
            tag::READ => {
                self.read(cx);
                self.next_read(cx);
            }
            tag::SCAN => {
                self.scan(cx);
                self.next_scan(cx);
            }
            tag::COUNT => self.count(cx),
            tag::POLL => self.poll(cx),
            apply if apply >= tag::APPLY => self.applied((apply - tag::APPLY) as usize, cx),
            slot => self.finish_operation(slot as usize, cx),
        }
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct PartitionRun {
    simulation: Simulation<Partition>,
    scenario: Scenario,
}

impl Deref for PartitionRun {
    type Target = Simulation<Partition>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for PartitionRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl PartitionRun {
    /// Sets up a run.
    pub fn new(scenario: &Scenario, seed: u64) -> PartitionRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Partition::new(scenario, seed));
        PartitionRun { simulation: Simulation::new(sim), scenario: *scenario }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> PartitionRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements of each phase.
    pub fn totals(&self) -> Vec<Totals> {
        let node = self.sim.node(0);
        let mut totals = node.totals.clone();
        for (phase, t) in totals.iter_mut().enumerate().skip(BEFORE) {
            let start = node.phases.0[phase - 1];
            let live = (0..node.machines.len()).filter(|m| node.is_up(*m, start)).count();
            t.worker_time_available = node.phases.length(phase, self.now()) * (live * WORKERS) as u64;
        }
        totals
    }

    /// The measurements of each completed second.
    pub fn slices(&self) -> &[Slice] {
        let done = self.now().min(self.scenario.end).as_ns() / SLICE.as_ns();
        &self.sim.node(0).slices[..done as usize]
    }

    /// The acknowledged scans that only the failed region had, across all partitions.
    pub fn stranded(&self) -> f64 {
        self.across_partitions(self.sim.node(0).stranded)
    }

    /// Runs until `at`, and counts the scans across all partitions that a failure of the first region would then
    /// strand.
    pub fn would_strand(&mut self, at: Time) -> f64 {
        self.sim.run_until(at);
        self.across_partitions(self.sim.node(0).unreplicated_scans(at))
    }

    fn across_partitions(&self, count: u64) -> f64 {
        count as f64 * f64::from(self.scenario.choice.partitions)
    }
}
