//! The simulated service: a router in front of workers that each have their own FIFO queue.

mod config;
pub(crate) mod journal;
mod router;
mod server;
mod totals;

use crate::model::layout::WORKERS;
use crate::model::policy::Answer;
use config::Plan;
use design_kit::Simulation;
use router::Router;
use server::{Message, Server};
use sim::{Dist, Sim, Time, us};

pub(crate) use config::POISON_RATE;
pub use config::{Fault, SERVICE_TIME, System, TENANTS, TIMEOUT};
pub(crate) use router::{DEGRADED_PERCENT, SLO_PERCENT, STARVED_PERCENT};
pub use totals::{Outcomes, Totals};

sim::nodes! { pub(crate) enum Part: Message { Router, Server } }

/// One run of the service.
pub struct SystemRun {
    pub(crate) simulation: Simulation<Part>,
    /// The start and end of the measured period, during which the fault is active.
    pub(crate) period: (Time, Time),
    pub(crate) fault: Fault,
}

impl SystemRun {
    /// Sets up a run. The seed decides the workload, the tenants' IDs, and when and where the fault strikes.
    pub fn new(system: &System, policy: Answer, seed: u64) -> SystemRun {
        let plan = Plan::new(system, seed);
        let (start, end, failing) = (plan.start, plan.end, plan.failing.clone());
        let mut sim = Sim::new(seed, Dist::Constant(us(100)));
        sim.add(Router::new(*system, plan, policy).into());
        for worker in 0..WORKERS {
            sim.add(Server::new(failing.contains(&worker).then_some(start)).into());
        }
        SystemRun { simulation: Simulation::new(sim), period: (start, end), fault: system.fault }
    }

    /// Runs to the end and returns the measurements.
    pub fn finish(mut self) -> Totals {
        self.simulation.run_to_end();
        self.totals()
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        self.simulation.sim.only::<Router>().totals()
    }
}
