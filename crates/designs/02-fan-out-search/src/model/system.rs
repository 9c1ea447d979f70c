//! The simulated cell: one root, two replicas of each shard, and the queries that arrive.
//!
//! The root draws both replicas' processing times for every leaf request, whether or not it is hedged. Two policies
//! therefore see the same workload (common random numbers), and differ only in their decisions.

pub(crate) mod journal;
mod leaf;
mod measure;
mod root;

pub use leaf::Leaf;
pub use measure::Totals;
pub use root::Root;
pub(crate) use root::{MAX_POLICY_CALLS, MIN_CALL_INTERVAL};

use crate::model::policy::Policy;
use design_kit::Simulation;
use design_kit::slices::Slice;
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule};
use sim::parts::Phases;
use sim::{Dist, Quantiles, Sim, Time, ms, us};
use std::ops::{Deref, DerefMut};

/// The processing time of the brief's leaf, as pairs of a quantile and a time in ms.
pub const LEAF_QUANTILES: [(f64, f64); 13] = [
    (0.0, 4.0),
    (0.25, 8.0),
    (0.50, 10.0),
    (0.75, 13.0),
    (0.90, 16.0),
    (0.95, 18.0),
    (0.98, 25.0),
    (0.99, 40.0),
    (0.995, 100.0),
    (0.998, 300.0),
    (0.999, 700.0),
    (0.9999, 2_000.0),
    (1.0, 3_000.0),
];

/// A slowdown of many leaves at once. This is our own model, as we know of no published measurements.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Storm {
    /// How many times slower a leaf works.
    pub factor: f64,
    /// The fraction of leaf machines that slow down.
    pub share: f64,
    /// When it begins.
    pub from: Time,
    /// How long it lasts.
    pub lasting: Time,
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug)]
pub struct Cell {
    /// The number of leaves that each query calls.
    pub leaves: u32,
    /// Workers per leaf machine.
    pub workers: usize,
    /// The queue limit per leaf machine. Further requests are rejected.
    pub queue: usize,
    /// Queries per second, with Poisson arrivals.
    pub rate: f64,
    /// A leaf's processing time, as pairs of a quantile and a time in ms.
    pub processing_time: Vec<(f64, f64)>,
    /// One-way latency between root and leaf.
    pub network: Time,
    /// How long the root waits before it returns a partial response.
    pub deadline: Time,
    /// The fraction of requests that take the same time on either replica.
    pub correlated_share: f64,
    /// Whether a queued request is cancelled once it is no longer needed.
    pub cancels_queued: bool,
    /// A slowdown of many leaves.
    pub storm: Option<Storm>,
    /// Consecutive slowdowns, each worse than the one before. Each covers one of the last phases.
    pub ramp: Vec<Storm>,
    /// The index of the leaf machine that `slow_machine` and `machine_down` apply to.
    pub faulty_machine: u32,
    /// One machine that is this many times slower throughout.
    pub slow_machine: Option<f64>,
    /// Whether one machine silently drops every request.
    pub machine_down: bool,
    /// The end of each measurement phase, in order. No query arrives after the last.
    pub phases: Vec<Time>,
}

impl Default for Cell {
    fn default() -> Self {
        Cell {
            leaves: 100,
            workers: 8,
            queue: 64,
            rate: 200.0,
            processing_time: LEAF_QUANTILES.to_vec(),
            network: us(250),
            deadline: ms(1_000),
            correlated_share: 0.0,
            cancels_queued: true,
            storm: None,
            ramp: Vec::new(),
            faulty_machine: 0,
            slow_machine: None,
            machine_down: false,
            phases: vec![ms(500), ms(10_500)],
        }
    }
}

impl Cell {
    /// The distribution of [`Cell::processing_time`], interpolated linearly between its quantiles.
    ///
    /// # Panics
    /// If [`Cell::processing_time`] is not a valid table of quantiles.
    pub fn leaf_times(&self) -> Quantiles {
        let table: Vec<(f64, Time)> = self
            .processing_time
            .iter()
            .map(|(p, t)| (*p, Time::from_ms_f64(*t)))
            .collect();
        Quantiles::new(&table).expect("the leaf's quantiles are a table of quantiles")
    }
}

/// A message between root and leaf.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A request.
    Request(Job),
    /// The response to a request.
    Response(Key),
    /// Cancels a request if it is still queued.
    Cancel(Key),
    /// The leaf's queue is full.
    Rejected(Key),
}

/// Identifies one leaf request to one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    query: sim::parts::Key,
    shard: u16,
    replica: u8,
}

/// A request as a leaf sees it.
#[derive(Clone, Copy, Debug)]
pub struct Job {
    key: Key,
    work: Time,
}

sim::nodes! {
    /// A machine of the cell.
    pub enum Machine: Msg { Root, Leaf }
}

/// A run of a cell.
pub struct CellRun {
    simulation: Simulation<Machine>,
    cell: Cell,
}

impl Deref for CellRun {
    type Target = Simulation<Machine>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for CellRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl CellRun {
    /// Sets up a run.
    ///
    /// # Panics
    /// If [`Cell::processing_time`] is not a valid table of quantiles.
    pub fn new(cell: &Cell, policy: Box<dyn Policy>, seed: u64) -> CellRun {
        let mut sim = Sim::new(seed, Dist::Constant(cell.network));
        sim.add(Root::new(cell, policy, seed).into());
        for _ in 0..2 * cell.leaves {
            sim.add(Leaf::new(cell).into());
        }
        sim.faults(faults(cell));
        CellRun { simulation: Simulation::new(sim), cell: cell.clone() }
    }

    /// Runs to the end.
    pub fn finish(mut self) -> Self {
        self.run_to_end();
        self
    }

    /// Also records latencies by time slice, for charts.
    pub fn with_slices(mut self) -> Self {
        if let Machine::Root(root) = self.sim.node_mut(0) {
            root.slices = Some(Vec::new());
        }
        self
    }

    /// The measurements of each phase.
    pub fn totals(&self) -> Vec<Totals> {
        let phases = Phases(self.cell.phases.clone());
        let mut totals = self.sim.only::<Root>().totals.clone();
        totals.truncate(phases.0.len());
        let workers = 2 * u64::from(self.cell.leaves) * self.cell.workers as u64;
        for (i, total) in totals.iter_mut().enumerate() {
            total.available_time = phases.length(i, self.now()) * workers;
            total.busy_time = self
                .sim
                .each::<Leaf>()
                .fold(total.busy_time, |sum, leaf| sum + leaf.busy_time[i]);
        }
        totals
    }

    /// The time slices, which are empty unless [`CellRun::with_slices`] was called.
    pub fn slices(&self) -> &[Slice] {
        self.sim.only::<Root>().slices.as_deref().unwrap_or_default()
    }
}

/// The cell's fault schedule. A partial storm affects every n-th machine, so it is spread over the shards.
fn faults(cell: &Cell) -> Schedule {
    let mut list = Vec::new();
    for storm in cell.storm.iter().chain(&cell.ramp) {
        let machines = 2 * cell.leaves;
        let hit = (storm.share * f64::from(machines)).round() as u32;
        let who = (0..machines)
            .filter(|i| (i + 1) * hit / machines > i * hit / machines)
            .map(|i| 1 + i)
            .collect();
        list.push(Fault {
            who: FaultTarget::Some(who),
            what: FaultKind::Slow { factor: storm.factor },
            from: storm.from,
            lasting: storm.lasting,
        });
    }
    let always =
        |what| Fault { who: FaultTarget::One(1 + cell.faulty_machine), what, from: Time::ZERO, lasting: Time::MAX };
    list.extend(cell.slow_machine.map(|factor| always(FaultKind::Slow { factor })));
    list.extend(cell.machine_down.then(|| always(FaultKind::Down)));
    Schedule(list)
}
