//! Builds the system, runs it and collects its measurements.

use super::journal::{self, Step};
use super::measure::{PROMOTED, SINGLE_WRITER, Span, WRITES_RESUME, overlap};
use super::{
    Apps, CLOUD_ORCHESTRATOR, EAST_APPS, EAST_ORCHESTRATOR, EAST_STORE, Entry, Orchestrator, Outcome, Part, Setup,
    Store, WEST_APPS, WEST_ORCHESTRATOR, WEST_STORE,
};
use crate::model::policy::{Policy, Site};
use crate::model::repair;
use design_kit::Simulation;
use sim::properties::Properties;
use sim::{Clock, Dist, Sim, Time, secs};
use std::ops::{Deref, DerefMut};

/// Creates each orchestrator's policy.
pub(crate) type PolicyOf<'a> = &'a dyn Fn() -> Box<dyn Policy>;

/// Measures one run.
pub(crate) fn run_once(setup: &Setup, policy: PolicyOf<'_>, seed: u64) -> Outcome {
    FailoverRun::new(setup, policy, seed).finish().outcome()
}

/// The entries of `log` after its common prefix with `winner`.
fn divergent_suffix<'a>(log: &'a [Entry], winner: &[Entry]) -> &'a [Entry] {
    &log[log.iter().zip(winner).take_while(|(a, b)| a == b).count()..]
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct FailoverRun {
    simulation: Simulation<Part>,
    pub(crate) setup: Setup,
}

impl Deref for FailoverRun {
    type Target = Simulation<Part>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for FailoverRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl FailoverRun {
    /// Sets up a run. Each orchestrator gets its own instance of the policy.
    pub fn new(setup: &Setup, mut policy: impl FnMut() -> Box<dyn Policy>, seed: u64) -> FailoverRun {
        let with_jitter = |t: Time| Dist::Uniform(t.scale(0.9), t.scale(1.1));
        let mut sim = Sim::new(seed, with_jitter(setup.local_latency));
        sim.add(Store::new(setup, "East", true).into());
        sim.add(Store::new(setup, "West", false).into());
        for here in [Site::East, Site::Cloud, Site::West] {
            sim.add(Orchestrator::new(setup, here, policy()).into());
        }
        sim.add(Apps::new(setup, "East", setup.east_share).into());
        sim.add(Apps::new(setup, "West", 1.0 - setup.east_share).into());
        let east = [EAST_STORE, EAST_ORCHESTRATOR, EAST_APPS, CLOUD_ORCHESTRATOR];
        sim.links(
            &east,
            &[WEST_STORE, WEST_ORCHESTRATOR, WEST_APPS],
            with_jitter(setup.coast_latency),
        );
        let clock = Clock { ahead: Time::ZERO, drift_ppm: setup.drift_ppm };
        sim.set_clock(EAST_ORCHESTRATOR, clock);
        for fault in &setup.faults {
            sim.faults(fault.schedule());
        }
        FailoverRun { simulation: Simulation::new(sim), setup: setup.clone() }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> FailoverRun {
        self.simulation.run_to_end();
        self
    }

    /// Takes a frame at each time, and then runs to the end, so that writes in flight don't count as failed.
    pub(crate) fn frames<F>(&mut self, times: impl Iterator<Item = Time>, frame_of: fn(&Self, Time) -> F) -> Vec<F> {
        let mut frames = Vec::new();
        for at in times {
            self.sim.run_until(at);
            frames.push(frame_of(self, at));
        }
        self.run_to_end();
        frames
    }

    /// The database on a coast.
    pub fn store(&self, site: Site) -> &Store {
        let mut stores = self.sim.each();
        let store = stores.nth(usize::from(site == Site::West));
        store.expect("nodes 0 and 1 are the databases")
    }

    /// The orchestrators: East, Cloud, West.
    pub fn orchestrators(&self) -> impl Iterator<Item = &Orchestrator> {
        self.sim.each()
    }

    /// The coast whose history survives, followed by the other one.
    fn histories(&self) -> [Site; 2] {
        let led = |site| (self.store(site).leads(), self.store(site).promoted.last());
        if led(Site::West) > led(Site::East) {
            [Site::West, Site::East]
        } else {
            [Site::East, Site::West]
        }
    }

    /// The coast with stranded writes, the period in which it accepted them, and when the other coast was promoted.
    /// `None` if no writes are stranded.
    pub fn divergence(&self) -> Option<(Site, Span, Time)> {
        let [winner, other] = self.histories();
        let led = *self
            .store(winner)
            .promoted
            .last()
            .filter(|_| self.store(winner).leads())?;
        let only = divergent_suffix(self.store(other).log(), self.store(winner).log());
        Some((other, Span { from: only.first()?.at, until: only.last()?.at }, led))
    }

    /// The number of log entries that both databases have.
    pub(crate) fn replicated_entries(&self) -> usize {
        let [east, west] = [Site::East, Site::West].map(|site| self.store(site).log());
        east.len() - divergent_suffix(east, west).len()
    }

    /// Notes in the journal when each database accepted writes.
    pub(crate) fn record_ending(&self) {
        for (node, site) in [(EAST_STORE, Site::East), (WEST_STORE, Site::West)] {
            journal::record(self.now(), node, || Step::Ended {
                accepted: self.store(site).accepting_periods.clone(),
                has_stranded_writes: self.divergence().is_some_and(|(stranded, ..)| stranded == site),
            });
        }
    }

    /// The results so far.
    pub fn outcome(&self) -> Outcome {
        let [winner, other] = self.histories().map(|site| self.store(site));
        let (longest_overlap, both_from) = overlap(
            &self.store(Site::East).accepting_periods,
            &self.store(Site::West).accepting_periods,
        );
        let [east, west] = [0, 1].map(|coast| self.sim.each::<Apps>().nth(coast).expect("there are two coasts"));
        let (offered, accepted) = (east.offered + west.offered, east.accepted + west.accepted);
        let stranded = divergent_suffix(other.log(), winner.log())
            .iter()
            .map(|e| u64::from(e.writes))
            .sum();
        let promotions = (winner.promoted.len() + other.promoted.len()) as u64;
        let now = self.now();
        let mut properties = Properties::new();
        properties.always(SINGLE_WRITER, both_from.is_none(), both_from.unwrap_or(now));
        let recent = winner.accepting_periods.last().map_or(Time::ZERO, |span| span.until);
        properties.eventually(WRITES_RESUME, recent + secs(5) >= now.min(self.setup.end), recent);
        properties.sometimes(PROMOTED, promotions > 0, winner.promoted.last().copied().unwrap_or(now));
        let repair_h = match promotions {
            0 => 0.0,
            _ => repair::hours(&self.setup.repair, self.setup.writes_per_s, stranded as f64),
        };
        Outcome {
            runs: 1,
            offered,
            accepted,
            downtime_s: (offered - accepted) as f64 / self.setup.writes_per_s,
            stranded,
            lost: winner.lost + other.lost,
            promotions,
            freezes: winner.freezes + other.freezes,
            promotions_without_majority: self.orchestrators().map(|o| o.promotions_without_majority).sum(),
            promotions_without_database: self.orchestrators().map(|o| o.promotions_without_database).sum(),
            longest_overlap,
            properties,
            repair_h,
            round_trips: [east.round_trips, west.round_trips],
            east_share: self.setup.east_share,
        }
    }
}
