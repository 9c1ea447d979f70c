//! The simulated fleet: a router in front of replicas that batch requests and cache prefixes.

pub(crate) mod engine;
pub(crate) mod journal;
pub(crate) mod kv_cache;
mod measure;
mod nodes;

use crate::model::policy::Answer;
use crate::model::rules::Routing;
use crate::model::setup::{Calibration, Setup};
use design_kit::Simulation;
use measure::Recorder;
use nodes::{Fleet, Machine, Role, Router, Server, node_of};
use sim::fault::{FaultKind, FaultTarget};
use sim::{Dist, Fault, Schedule, Sim, Stream, ms};
use std::cell::RefCell;
use std::rc::Rc;

pub(crate) use engine::Contents;
pub use measure::{Decisions, Outcomes, SLICE, Totals};

/// The random stream that picks tenant ids, the hot tenant and the replicas that crash.
const SCENARIO_STREAM: u64 = 13_000;

/// One run of the fleet.
pub struct FleetRun {
    pub(crate) simulation: Simulation<Machine>,
    fleet: Rc<RefCell<Fleet>>,
    /// The id that the policy and the journal see for tenant 0.
    pub(crate) first_tenant_id: usize,
}

impl FleetRun {
    /// Creates a run without starting it.
    pub fn new(setup: &Setup, policy: Answer, seed: u64) -> FleetRun {
        FleetRun::calibrated(setup, Calibration::BRIEF, policy, seed)
    }

    pub(crate) fn calibrated(setup: &Setup, calibration: Calibration, policy: Answer, seed: u64) -> FleetRun {
        let mut stream = Stream::new(seed, SCENARIO_STREAM);
        let engines = (0..setup.replicas).map(|_| None).collect();
        let fleet = Rc::new(RefCell::new(Fleet {
            setup: *setup,
            engines,
            recorder: Recorder::new(*setup),
        }));
        let router = Router {
            policy,
            arrivals: setup.arrivals(),
            hot_tenant: stream.below(0, setup.tenants as u64) as usize,
            output_spread: calibration.output_spread,
            first_tenant_id: stream.below(0, 8_000) as usize,
            live: Vec::new(),
        };
        let first_tenant_id = router.first_tenant_id;
        let mut sim = Sim::new(seed, Dist::Constant(ms(1)));
        sim.add(Machine { role: Role::Router(router), fleet: fleet.clone() });
        for id in 0..setup.replicas {
            sim.add(Machine { role: Role::Server(Server::new(id, calibration.min_step)), fleet: fleet.clone() });
        }
        sim.faults(crashes(setup, &mut stream));
        FleetRun { simulation: Simulation::new(sim), fleet, first_tenant_id }
    }

    /// Runs until every request has ended.
    pub fn finish(mut self) -> Totals {
        self.simulation.run_to_end();
        self.totals()
    }

    /// What each replica holds, or `None` if it is down.
    pub(crate) fn contents(&self) -> Vec<Option<Contents>> {
        let engines = &self.fleet.borrow().engines;
        engines.iter().map(|engine| Some(engine.as_ref()?.contents())).collect()
    }

    /// Whether each replica has a tenant's prefix cached.
    pub(crate) fn holders(&self, tenant: usize) -> Vec<bool> {
        let engines = &self.fleet.borrow().engines;
        let holds = |(id, engine): (usize, &Option<engine::Engine>)| {
            engine
                .as_ref()
                .is_some_and(|engine| engine.observe(id, tenant).has_prefix)
        };
        engines.iter().enumerate().map(holds).collect()
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        self.fleet.borrow().recorder.snapshot()
    }
}

/// Runs a built-in policy to the end.
pub fn simulate(setup: &Setup, routing: Routing, seed: u64) -> Totals {
    FleetRun::new(setup, Box::new(routing), seed).finish()
}

fn crashes(setup: &Setup, stream: &mut Stream) -> Schedule {
    let mut survivors: Vec<_> = (0..setup.replicas).map(node_of).collect();
    let crash = |_| {
        let node = survivors.swap_remove(stream.below(0, survivors.len() as u64) as usize);
        Fault {
            who: FaultTarget::Some(vec![node]),
            what: FaultKind::Crash,
            from: setup.warm_up,
            lasting: setup.cold_start,
        }
    };
    Schedule((0..setup.crashed.min(setup.replicas - 1)).map(crash).collect())
}
