//! Simulates a pod that serves the edge cache's misses, while the hit rate changes and machines are down.
//!
//! The network isn't modelled, so one node holds the whole pod. A read goes to a machine with a replica and performs
//! its operations in sequence, each on one of that machine's disks. Each disk has a FIFO queue. Arrivals use their own
//! random stream, so two designs get the same reads.

mod measure;
mod run;

pub use measure::{SLOW_LATENCY, Totals};
pub use run::pooled;
pub(crate) use run::{run_once, simulated};

use crate::model::sizing::{Choice, DISKS, World};
use design_kit::Simulation;
use design_kit::slices::{SLICE, Slice};
use judge::Percent;
use sim::parts::{Arrivals, Capacity, Phases, Pool, Rate, slice_at};
use sim::{Arrival, Cx, Discipline, Dist, Id, Node, NodeView, Sim, Stream, Time};
use std::ops::{Deref, DerefMut};

/// The capacity of each disk's queue. Further reads are rejected.
const QUEUE_CAPACITY: usize = 4_000;
/// The timer tag for the next arrival.
const ARRIVE: u64 = u64::MAX;
/// The ID of the random stream for arrivals, which no node uses.
const ARRIVALS: u64 = u64::MAX - 3;

/// A period with a constant hit rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    /// When it ends. It starts when the previous phase ends.
    pub until: Time,
    /// The hit rate of the edge cache.
    pub hit_rate: Percent,
}

/// A warm-up phase followed by a measured phase, at the same hit rate.
pub fn steady(hit_rate: Percent, warm_up: Time, measured: Time) -> Vec<Phase> {
    [warm_up, warm_up + measured]
        .map(|until| Phase { until, hit_rate })
        .to_vec()
}

/// A pod's configuration, workload and faults.
#[derive(Clone, Debug, PartialEq)]
pub struct Pod {
    /// The workload and hardware.
    pub world: World,
    /// The configuration.
    pub choice: Choice,
    /// The number of machines that are down for the whole run.
    pub machines_down: u32,
    /// The phases, in order.
    pub phases: Vec<Phase>,
}

/// A read in flight.
#[derive(Clone, Copy, Debug)]
struct Read {
    arrived: Time,
    phase: usize,
    machine: u32,
    /// The remaining disk operations, including the current one.
    remaining: u32,
}

/// The only node, which contains every machine and disk.
pub struct Machines {
    pod: Pod,
    stored: f64,
    in_memory: f64,
    lookups: u32,
    arrivals: Arrivals,
    arrival_rng: Stream,
    disks: Vec<Pool<Read>>,
    /// The reads that are queued or in service at each disk.
    in_flight: Vec<usize>,
    phases: Phases,
    totals: Vec<Totals>,
    slices: Option<Vec<Slice>>,
}

impl Machines {
    fn new(pod: &Pod, seed: u64) -> Machines {
        let disks = (pod.choice.machines * DISKS) as usize;
        let disk = Pool::new(Capacity { slots: 1, queue: QUEUE_CAPACITY, discipline: Discipline::Fifo });
        let rate = |phase: &Phase| Rate { per_s: pod.world.reads(phase.hit_rate), until: phase.until };
        let arrivals = Arrivals::Varying(pod.phases.iter().map(rate).collect());
        Machines {
            stored: pod.world.stored_share(&pod.choice),
            in_memory: pod.world.in_memory(&pod.choice),
            lookups: pod.world.lookups(pod.choice.layout),
            arrivals,
            arrival_rng: Stream::new(seed, ARRIVALS),
            disks: vec![disk; disks],
            in_flight: vec![0; disks],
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
        // Replicas are placed uniformly at random, and a read uses one on a machine that is up.
        let all = self.pod.choice.machines;
        let copies = self.pod.choice.copies.min(all);
        let mut lost_among = self.pod.machines_down.min(all);
        let mut machine = None;
        for replica in 0..copies {
            let pick = cx.rng().below(0, u64::from(all - replica)) as u32;
            if pick >= lost_among {
                machine = Some(
                    cx.rng()
                        .below(u64::from(self.pod.machines_down.min(all)), u64::from(all)) as u32,
                );
                break;
            }
            lost_among -= 1;
        }
        let mut remaining = 1;
        for _ in 0..self.lookups {
            remaining += u32::from(!cx.rng().chance(self.in_memory));
        }
        match machine {
            Some(machine) => {
                self.totals[phase].operations += u64::from(remaining);
                let read = Read { arrived: now, phase, machine, remaining };
                self.dispatch(read, cx);
            }
            None => self.totals[phase].unreadable += 1,
        }
    }

    /// Sends a read to one of its machine's disks.
    fn dispatch(&mut self, read: Read, cx: &mut Cx<()>) {
        let disk = read.machine * DISKS + cx.rng().below(0, u64::from(DISKS)) as u32;
        match self.disks[disk as usize].arrive(read) {
            Arrival::Start(read) => self.start_operation(read, disk as usize, cx),
            Arrival::Queued => {}
            Arrival::Rejected(read) => {
                self.totals[read.phase].rejected += 1;
                return;
            }
        }
        self.in_flight[disk as usize] += 1;
    }

    fn start_operation(&mut self, read: Read, disk: usize, cx: &mut Cx<()>) {
        let (min, max) = self.pod.world.operation_time;
        let width = max.max(min) - min;
        let time = min + width.scale(cx.rng().unit());
        self.phases
            .split(cx.now(), time, |phase, time| self.totals[phase].busy_time += time);
        // A disk serves one operation at a time, so its index is enough for a tag.
        self.disks[disk].serve(read);
        cx.set_timer(time, disk as u64);
    }

    fn finish_operation(&mut self, disk: usize, cx: &mut Cx<()>) {
        let (read, next) = self.disks[disk].finish(0);
        self.in_flight[disk] -= 1;
        if let Some(next) = next {
            self.start_operation(next, disk, cx);
        }
        if read.remaining > 1 {
            self.dispatch(Read { remaining: read.remaining - 1, ..read }, cx);
        } else {
            self.complete(read, cx.now());
        }
    }

    fn complete(&mut self, read: Read, now: Time) {
        let time = now - read.arrived;
        self.totals[read.phase].latencies.record(time);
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
        self.arrivals.schedule(&mut self.arrival_rng, ARRIVE, cx);
    }

    fn message(&mut self, _: Id, (): (), _: &mut Cx<()>) {}

    fn timer(&mut self, tag: u64, cx: &mut Cx<()>) {
        if tag == ARRIVE {
            self.arrive(cx);
            self.arrivals.schedule(&mut self.arrival_rng, ARRIVE, cx);
        } else {
            self.finish_operation(tag as usize, cx);
        }
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct PodRun {
    simulation: Simulation<Machines>,
}

impl Deref for PodRun {
    type Target = Simulation<Machines>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for PodRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl PodRun {
    /// Sets up a run.
    pub fn new(pod: &Pod, seed: u64) -> PodRun {
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        sim.add(Machines::new(pod, seed));
        PodRun { simulation: Simulation::new(sim) }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> PodRun {
        self.simulation.run_to_end();
        self
    }

    /// Also records latencies by time slice, for charts.
    pub fn with_slices(mut self) -> PodRun {
        self.sim.node_mut(0).slices = Some(Vec::new());
        self
    }

    /// The measurements of each phase.
    pub fn totals(&self) -> Vec<Totals> {
        (0..self.sim.node(0).totals.len()).map(|i| self.totals_of(i)).collect()
    }

    /// The measurements of one phase. This is cheaper than [`PodRun::totals`], which copies every phase's histogram.
    pub fn totals_of(&self, phase: usize) -> Totals {
        let node = self.sim.node(0);
        let live = u64::from(node.pod.choice.machines.saturating_sub(node.pod.machines_down)) * u64::from(DISKS);
        Totals { available_time: node.phases.length(phase, self.now()) * live, ..node.totals[phase].clone() }
    }

    /// The reads that are queued or in service at each disk of the machines that are up.
    pub(crate) fn reads_at_live_disks(&self) -> impl Iterator<Item = usize> {
        let node = self.sim.node(0);
        node.in_flight
            .iter()
            .copied()
            .skip((node.pod.machines_down * DISKS) as usize)
    }

    /// The time slices, which are empty without [`PodRun::with_slices`].
    pub fn slices(&self) -> &[Slice] {
        self.sim.node(0).slices.as_deref().unwrap_or_default()
    }
}
