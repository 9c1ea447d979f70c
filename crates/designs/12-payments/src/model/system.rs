//! The simulated shop. Shoppers call the checkout service, which calls the provider and leaves the rest to a worker.

mod checkout;
pub(crate) mod journal;
mod measure;
mod messages;
mod provider;
mod records;
mod setup;
mod shoppers;
mod worker;

use crate::model::policy::Answer;
use checkout::Checkout;
use design_kit::Simulation;
use journal::{Ending, Step};
use messages::{Message, PROVIDER, WORKER};
use provider::Provider;
use records::SharedRecords;
use shoppers::Shoppers;
use sim::fault::{FaultKind, FaultTarget};
use sim::{Dist, Schedule, Sim, Time, ms};
use worker::Worker;

pub use measure::{SLICE, Totals};
pub(crate) use messages::Status;
pub use records::Causes;
pub use setup::{FAULT_START, Fault, LATENCY_SIGMA, LOCK_TIMEOUT, Protocol, RESOLVE_WITHIN, Setup, TURN_INTERVAL};

sim::nodes! {
    /// A component of the system.
    pub(crate) enum Component: Message { Shoppers, Checkout, Worker, Provider }
}

/// One run of the shop.
pub struct ShopRun {
    pub(crate) simulation: Simulation<Component>,
    pub(crate) setup: Setup,
    records: SharedRecords,
}

impl ShopRun {
    /// Creates a run without starting it. Only the outbox protocol uses `policy`.
    pub fn new(setup: &Setup, policy: Answer, seed: u64) -> ShopRun {
        let setup = setup.for_seed(seed);
        let records = SharedRecords::default();
        let mut sim: Sim<Component> = Sim::new(seed, Dist::Constant(ms(1)));
        sim.add(Shoppers::new(setup, records.clone()).into());
        sim.add(Checkout::new(setup, records.clone()).into());
        sim.add(Worker::new(setup, records.clone(), policy).into());
        sim.add(Provider::new(setup, records.clone()).into());

        let mut faults = Vec::new();
        let mut inject =
            |node, what, from, lasting| faults.push(sim::Fault { who: FaultTarget::One(node), what, from, lasting });
        if setup.fault == Fault::Brownout {
            inject(
                PROVIDER,
                FaultKind::Slow { factor: setup.slowdown },
                FAULT_START,
                setup.fault_duration,
            );
        }
        if setup.worker_downtime > Time::ZERO {
            inject(
                WORKER,
                FaultKind::Crash,
                FAULT_START + setup.worker_stops_after,
                setup.worker_downtime,
            );
        }
        sim.faults(Schedule(faults));
        ShopRun { simulation: Simulation::new(sim), setup, records }
    }

    /// Runs to the end and returns the measurements.
    pub fn finish(mut self) -> Totals {
        self.simulation.run_to_end();
        self.totals()
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        Totals::of(&self.records.borrow(), &self.setup)
    }

    /// Notes each order's final state in the journal.
    pub(crate) fn record_endings(&self) {
        let records = self.records.borrow();
        for (id, order) in records.orders.iter().enumerate() {
            let ending = Ending {
                shopper: order.shopper,
                is_measured: self.setup.is_during_fault(records.shoppers[order.shopper].arrived),
                status: order.status,
                charges: order.provider.charges,
                causes: order.causes,
            };
            journal::record(self.simulation.now(), id, Step::Ended(ending));
        }
    }

    /// The turns that ended because the policy asked for a second search, among the orders that [`Totals`] covers.
    pub(crate) fn second_searches(&self) -> u64 {
        let records = self.records.borrow();
        records
            .orders
            .iter()
            .filter(|order| self.setup.is_during_fault(records.shoppers[order.shopper].arrived))
            .map(|order| order.second_searches)
            .sum()
    }
}
