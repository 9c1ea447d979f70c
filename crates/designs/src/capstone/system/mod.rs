//! The simulated partition: readers and depots, caches, machines of the store or of the views, logs, and one fault.
//!
//! One node holds one partition's share of everything, since partitions do not meet. Events are scans, reads that no cache answers,
//! operations on slots, and scans that a view applies; reads that a cache answers take a fixed time and are counted, not simulated
//! one by one. Arrivals have streams of their own, so that both proposals meet the same scans.

mod machines;
mod measure;
mod reads;
mod scans;

pub use measure::{HIT, Slice, Totals, WELL, not_current, over_time, still, until_well};

use super::sizing::{Choice, Fault, Proposal, SLOTS, World};
use crate::run::Run;
use measure::SLICE;
use sim::parts::{Cache, Capacity, Phases, Pool, slice_at};
use sim::{Cx, Discipline, Dist, Id, Node, NodeView, Sim, Stream, Time, ms, secs};
use std::collections::VecDeque;

/// A partition, what befalls it, and when.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scenario {
    /// Load, rates and prices.
    pub world: World,
    /// What was decided.
    pub choice: Choice,
    /// Share of the busiest hour's load that arrives.
    pub load: f64,
    /// What goes wrong.
    pub fault: Fault,
    /// From when …
    pub from: Time,
    /// … until when.
    pub until: Time,
    /// The run ends here.
    pub end: Time,
}

impl Scenario {
    /// The brief's busiest hour from its fifteenth second on, with a fault that lasts so many seconds.
    pub fn new(choice: Choice, fault: Fault, seconds: u64) -> Scenario {
        let from = secs(15);
        let until = from + secs(seconds);
        Scenario { world: World::default(), choice, load: 1.0, fault, from, until, end: until + secs(1) }
    }
}

/// Operations that may wait at one machine; one that finds more is given up.
const QUEUE: usize = 400;
/// The run has come into its stride; what was before is not counted.
const WARM: Time = secs(5);
/// Time between two counts of the reads that caches answer.
const COUNT: Time = ms(100);
/// A scan that is in two places takes this long on its way between zones.
const BETWEEN_ZONES: Time = ms(1);

/// Tags of timers, above those of slots.
mod tag {
    pub(super) const READ: u64 = 1 << 32;
    pub(super) const SCAN: u64 = READ + 1;
    pub(super) const COUNT: u64 = READ + 2;
    pub(super) const POLL: u64 = READ + 3;
    /// And one a region from here.
    pub(super) const APPLY: u64 = READ + 16;
}

/// Streams of arrivals: none of a node's.
const READS: u64 = u64::MAX - 3;
const SCANS: u64 = u64::MAX - 4;

/// Phases of a run: while it warms up, before the fault, during it, and afterwards.
pub const PHASES: usize = 4;
/// The phase before the fault.
pub const BEFORE: usize = 1;
/// The phase of the fault.
pub const DURING: usize = 2;

/// An operation at a machine.
#[derive(Clone, Copy, Debug)]
enum Job {
    /// A read that no cache answered. `cold` is the part of the hot answers that it will fill, if it does.
    Read {
        arrived: Time,
        region: usize,
        cold: Option<usize>,
    },
    /// A scan on its way to a copy of A.
    Write { scan: usize },
    /// A scan that a view writes on one of its copies.
    Applied,
}

/// A scan of A that waits for its copies.
#[derive(Clone, Copy, Debug)]
struct Waiting {
    arrived: Time,
    written: u32,
}

/// A scan that is acknowledged and not yet seen.
#[derive(Clone, Copy, Debug)]
struct Unseen {
    acknowledged: Time,
    /// The way that it has yet to go.
    way: Time,
}

/// A region of B: what its log has and its view has not.
#[derive(Clone, Debug, Default)]
struct Region {
    /// In the log since it was last read.
    fresh: Vec<Time>,
    /// In the log, and not yet sent to the other region.
    unsent: Vec<Time>,
    /// Read from a log, and not yet applied.
    queue: VecDeque<Unseen>,
    applying: bool,
}

/// The node: one partition.
pub struct Partition {
    s: Scenario,
    phases: Phases,
    reads: Stream,
    scans: Stream,
    machines: Vec<Pool<Job>>,
    waiting: Vec<Waiting>,
    regions: Vec<Region>,
    /// What each region's caches have of this partition's answers for the readers of one region, and of the other.
    caches: [[Cache; 2]; 2],
    struck: bool,
    healed: bool,
    stranded: u64,
    totals: Vec<Totals>,
    slices: Vec<Slice>,
}

impl Partition {
    fn new(s: &Scenario, seed: u64) -> Partition {
        let c = s.choice;
        let hot = s.world.hot / f64::from(c.partitions.max(1)) / c.proposal.regions() as f64;
        let own = Cache::warm(s.world.hits.fraction(), hot);
        // Each region's caches hold what its own readers ask for; with a second copy they hold the others' answers too.
        let others = Cache { lacks: if c.cache_copies >= 2 { 0.0 } else { hot }, ..own };
        let machine = Pool::new(Capacity { slots: SLOTS, queue: QUEUE, discipline: Discipline::Fifo });
        Partition {
            s: *s,
            phases: Phases(vec![WARM, s.from, s.until, s.end]),
            reads: Stream::new(seed, READS),
            scans: Stream::new(seed, SCANS),
            machines: vec![machine; c.proposal.machines()],
            waiting: Vec::new(),
            regions: vec![Region::default(); c.proposal.regions()],
            caches: [[own, others], [others, own]],
            struck: false,
            healed: false,
            stranded: 0,
            totals: vec![Totals::default(); PHASES],
            slices: Vec::new(),
        }
    }

    fn many_regions(&self) -> bool {
        self.s.choice.proposal == Proposal::Regions
    }

    /// What is measured in the phase of a moment.
    fn totals(&mut self, at: Time) -> &mut Totals {
        &mut self.totals[self.phases.of(at).min(PHASES - 1)]
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.slices, SLICE, at)
    }

    fn faulty(&self, fault: Fault, at: Time) -> bool {
        self.s.fault == fault && at >= self.s.from && at < self.s.until
    }

    /// Is a region away?
    fn away(&self, region: usize, at: Time) -> bool {
        region == 0 && self.faulty(Fault::Region, at)
    }

    /// Is a machine there?
    fn there(&self, machine: usize, at: Time) -> bool {
        let copies = self.s.choice.proposal.copies();
        !(self.away(machine / copies, at) || machine == 0 && self.faulty(Fault::Zone, at))
    }

    /// The region that serves who belongs to one, or none while nobody does. Who was sent to the other region stays there.
    fn serves(&self, home: usize, at: Time) -> Option<usize> {
        if self.s.fault != Fault::Region || home != 0 || at < self.s.from {
            return Some(home);
        }
        if self.many_regions() && at >= self.s.from + self.s.world.switch {
            return Some(1);
        }
        (at >= self.s.until).then_some(home)
    }

    /// Is what a lost zone led still without a leader? One in three was led there; in B only in the first region.
    fn leaderless(&mut self, region: usize, at: Time, cx: &mut Cx<()>) -> bool {
        region == 0
            && self.faulty(Fault::Zone, at)
            && at < self.s.from + self.s.world.elect
            && cx.rng().chance(1.0 / 3.0)
    }

    /// What begins and ends with the fault: caches that are lost or come back empty, scans that nobody sees.
    fn turn_of_events(&mut self, at: Time) {
        if !self.struck && at >= self.s.from {
            self.struck = true;
            let single = self.s.choice.cache_copies < 2;
            match self.s.fault {
                Fault::Zone if single => {
                    let zones = self.s.choice.proposal.copies() as f64;
                    self.caches[0][0].lacks = self.caches[0][0].hot / zones;
                }
                // With a second copy B's fronts ask the other region, whose caches stand.
                Fault::ColdCaches if single || !self.many_regions() => self.empty_caches(),
                Fault::Region => {
                    self.stranded = self.only_in_the_first(self.s.from);
                    // What stood in its machines and queues is gone with it.
                    self.regions[0].queue.clear();
                }
                _ => {}
            }
        }
        if !self.healed && at >= self.s.until {
            self.healed = true;
            if self.s.fault == Fault::Region {
                self.empty_caches();
            }
        }
    }

    /// The first region's caches begin anew.
    fn empty_caches(&mut self) {
        self.caches[0].iter_mut().for_each(|cache| cache.lacks = cache.hot);
    }

    /// Sets a timer, unless the run is over by then.
    fn set_timer(&self, after: Time, tag: u64, cx: &mut Cx<()>) {
        if cx.now() + after < self.s.end {
            cx.set_timer(after, tag);
        }
    }

    /// Scans that have a receipt at a moment, and that only the first region has: its log has not sent them yet. What was sent arrives.
    fn only_in_the_first(&self, at: Time) -> u64 {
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
        if self.many_regions() {
            // The logs' rhythm has nothing to do with the moment of a fault.
            let first = self.s.world.poll.scale(cx.rng().unit());
            cx.set_timer(first, tag::POLL);
        }
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, which: u64, cx: &mut Cx<()>) {
        self.turn_of_events(cx.now());
        match which {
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
            slot => self.finished(slot as usize, cx),
        }
    }
}

/// A partition under way.
pub type PartitionRun = Run<Partition, Scenario>;

impl PartitionRun {
    /// Sets a partition up.
    pub fn new(scenario: &Scenario, seed: u64) -> PartitionRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Partition::new(scenario, seed));
        Run::of(sim, *scenario)
    }

    /// What was measured, one entry a phase.
    pub fn totals(&self) -> Vec<Totals> {
        let node = self.sim.node(0);
        let mut totals = node.totals.clone();
        for (phase, t) in totals.iter_mut().enumerate().skip(BEFORE) {
            let begin = node.phases.0[phase - 1];
            let there = (0..node.machines.len()).filter(|m| node.there(*m, begin)).count();
            t.room = node.phases.length(phase, self.now()) * (there * SLOTS) as u64;
        }
        totals
    }

    /// Second by second, up to now.
    pub fn slices(&self) -> &[Slice] {
        let done = self.now().min(self.setup.end).as_ns() / SLICE.as_ns();
        &self.sim.node(0).slices[..done as usize]
    }

    /// Scans of all partitions that were acknowledged when their region was lost, and that no one else had.
    pub fn stranded(&self) -> f64 {
        self.of_all(self.sim.node(0).stranded)
    }

    /// Goes on until a moment, and counts the scans of all partitions that would be stranded if the first region went away then.
    pub fn would_strand(&mut self, at: Time) -> f64 {
        self.sim.run_until(at);
        self.of_all(self.sim.node(0).only_in_the_first(at))
    }

    fn of_all(&self, count: u64) -> f64 {
        count as f64 * f64::from(self.setup.choice.partitions)
    }
}
