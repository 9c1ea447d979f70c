//! The simulated pod: reads that the edge does not answer, machines with disks, a fall of the hit rate, machines that are gone.
//!
//! One node holds the whole pod, since nothing in it travels: a read goes to a machine that holds a copy and does its disk operations one
//! after the other, each on a disk of that machine, first come, first served. Arrivals have a stream of their own, so that two
//! designs meet the same ones.

mod measure;

pub use measure::{SLOW, Totals};

use super::sizing::{Choice, DISKS, World};
use crate::run::Run;
use crate::slices::{SLICE, Slice};
use judge::Percent;
use sim::parts::{Arrivals, Capacity, Phases, Pool, Rate, slice_at};
use sim::{Arrival, Cx, Discipline, Dist, Id, Node, NodeView, Sim, Stream, Time};

/// Reads that may wait at one disk; a read that finds more is given up.
const QUEUE: usize = 4_000;
/// Timers with this tag bring the next read.
const ARRIVE: u64 = u64::MAX;
/// Stream of arrivals: none of a node's.
const ARRIVALS: u64 = u64::MAX - 3;

/// A stretch of time with one hit rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    /// It ends here; it begins where the one before ends.
    pub until: Time,
    /// Share of requests that the edge answers.
    pub hits: Percent,
}

/// Some time to fill, and then what is measured: both at one hit rate.
pub fn steady(hits: Percent, fill: Time, measured: Time) -> Vec<Phase> {
    [fill, fill + measured].map(|until| Phase { until, hits }).to_vec()
}

/// A pod, what befalls it, and when.
#[derive(Clone, Debug, PartialEq)]
pub struct Pod {
    /// What it holds and serves.
    pub world: World,
    /// What was bought.
    pub choice: Choice,
    /// Machines that are gone throughout.
    pub lost: u32,
    /// One after the other.
    pub phases: Vec<Phase>,
}

/// A read on its way.
#[derive(Clone, Copy, Debug)]
struct Read {
    arrived: Time,
    phase: usize,
    machine: u32,
    /// Operations that are still to do, the running one included.
    left: u32,
}

/// The node: all machines with all disks.
pub struct Machines {
    pod: Pod,
    stored: f64,
    in_memory: f64,
    lookups: u32,
    arrivals: Arrivals,
    gaps: Stream,
    disks: Vec<Pool<Read>>,
    phases: Phases,
    totals: Vec<Totals>,
    slices: Option<Vec<Slice>>,
}

impl Machines {
    fn new(pod: &Pod, seed: u64) -> Machines {
        let disks = (pod.choice.machines * DISKS) as usize;
        let disk = Pool::new(Capacity { slots: 1, queue: QUEUE, discipline: Discipline::Fifo });
        let rate = |phase: &Phase| Rate { per_s: pod.world.reads(phase.hits), until: phase.until };
        let arrivals = Arrivals::Varying(pod.phases.iter().map(rate).collect());
        Machines {
            stored: pod.world.stored(&pod.choice),
            in_memory: pod.world.in_memory(&pod.choice),
            lookups: pod.world.lookups(pod.choice.layout),
            arrivals,
            gaps: Stream::new(seed, ARRIVALS),
            disks: vec![disk; disks],
            phases: Phases(pod.phases.iter().map(|phase| phase.until).collect()),
            totals: vec![Totals::default(); pod.phases.len()],
            slices: None,
            pod: pod.clone(),
        }
    }

    fn arrive(&mut self, cx: &mut Cx<()>) {
        let now = cx.now();
        let phase = self.phases.of(now);
        self.totals[phase].reads += 1;
        if self.stored < 1.0 && !cx.rng().chance(self.stored) {
            self.totals[phase].unreadable += 1;
            return;
        }
        // Copies lie on any machines alike; a read takes one that is there.
        let all = self.pod.choice.machines;
        let copies = self.pod.choice.copies.min(all);
        let mut lost_among = self.pod.lost.min(all);
        let mut machine = None;
        for tried in 0..copies {
            let pick = cx.rng().below(0, u64::from(all - tried)) as u32;
            if pick >= lost_among {
                machine = Some(cx.rng().below(u64::from(self.pod.lost.min(all)), u64::from(all)) as u32);
                break;
            }
            lost_among -= 1;
        }
        let mut left = 1;
        for _ in 0..self.lookups {
            left += u32::from(!cx.rng().chance(self.in_memory));
        }
        match machine {
            Some(machine) => {
                self.totals[phase].operations += u64::from(left);
                let read = Read { arrived: now, phase, machine, left };
                self.go_on(read, cx);
            }
            None => self.totals[phase].unreadable += 1,
        }
    }

    /// Sends a read to one of its machine's disks.
    fn go_on(&mut self, read: Read, cx: &mut Cx<()>) {
        let disk = read.machine * DISKS + cx.rng().below(0, u64::from(DISKS)) as u32;
        match self.disks[disk as usize].arrive(read) {
            Arrival::Start(read) => self.begin(read, disk as usize, cx),
            Arrival::Queued => {}
            Arrival::Rejected(read) => {
                self.totals[read.phase].given_up += 1;
            }
        }
    }

    fn begin(&mut self, read: Read, disk: usize, cx: &mut Cx<()>) {
        let (least, most) = self.pod.world.operation;
        let width = most.max(least) - least;
        let time = least + width.scale(cx.rng().unit());
        self.phases
            .split(cx.now(), time, |phase, time| self.totals[phase].work += time);
        // A disk has one slot: the tag is the disk's number.
        self.disks[disk].serve(read);
        cx.set_timer(time, disk as u64);
    }

    fn finished(&mut self, disk: usize, cx: &mut Cx<()>) {
        let (read, next) = self.disks[disk].finish(0);
        if let Some(next) = next {
            self.begin(next, disk, cx);
        }
        if read.left > 1 {
            self.go_on(Read { left: read.left - 1, ..read }, cx);
        } else {
            self.answered(read, cx.now());
        }
    }

    fn answered(&mut self, read: Read, now: Time) {
        let time = now - read.arrived;
        self.totals[read.phase].times.record(time);
        if let Some(slices) = &mut self.slices {
            slice_at(slices, SLICE, read.arrived).record(time);
        }
    }
}

impl Node for Machines {
    type Msg = ();

    fn look(&self, _: Time) -> NodeView {
        NodeView { kind: "disk", ..NodeView::of::<Self>() }
    }

    fn start(&mut self, cx: &mut Cx<()>) {
        self.arrivals.schedule(&mut self.gaps, ARRIVE, cx);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        if tag == ARRIVE {
            self.arrive(cx);
            self.arrivals.schedule(&mut self.gaps, ARRIVE, cx);
        } else {
            self.finished(tag as usize, cx);
        }
    }
}

/// A pod under way.
pub type PodRun = Run<Machines, ()>;

impl PodRun {
    /// Sets a pod up.
    pub fn new(pod: &Pod, seed: u64) -> PodRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Machines::new(pod, seed));
        Run::of(sim, ())
    }

    /// Keeps what is needed to draw pictures over time.
    pub fn with_slices(mut self) -> PodRun {
        self.sim.node_mut(0).slices = Some(Vec::new());
        self
    }

    /// What was measured, one entry a phase.
    pub fn totals(&self) -> Vec<Totals> {
        (0..self.sim.node(0).totals.len()).map(|i| self.totals_of(i)).collect()
    }

    /// What was measured in one phase. A picture asks for few phases, and each is a histogram to copy.
    pub fn totals_of(&self, phase: usize) -> Totals {
        let node = self.sim.node(0);
        let live = u64::from(node.pod.choice.machines.saturating_sub(node.pod.lost)) * u64::from(DISKS);
        Totals { room: node.phases.length(phase, self.now()) * live, ..node.totals[phase].clone() }
    }

    /// The slices of time, when they were asked for.
    pub fn slices(&self) -> &[Slice] {
        self.sim.node(0).slices.as_deref().unwrap_or_default()
    }
}
