//! The simulated system: shops that enqueue messages, and workers that send them to customers.

pub(crate) mod journal;
mod measure;
mod pipeline;
mod shops;

pub(crate) use measure::{DRAINED_LENGTH, EARLY_DISCARD};
pub use measure::{INVOICE_SLO, SLICE, Slice, Totals, ratio};
pub use pipeline::Pipeline;
pub(crate) use pipeline::has_expired;
pub use shops::Shops;

use crate::model::policy::Policy;
use design_kit::Simulation;
use design_kit::units::mins;
use sim::parts::Key;
use sim::{Dist, Sim, Time, ms, secs};
use std::ops::{Deref, DerefMut};

/// When the fault starts in the lab and in every scenario.
pub(crate) const FAULT_START: Time = mins(10);

/// The TTL of an invoice.
pub const INVOICE_TTL: Time = secs(86_400);

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct System {
    /// The arrival rate, in messages/s.
    pub rate: f64,
    /// The fraction of messages that are invoices. The others are notifications.
    pub invoices: f64,
    /// The number of workers. Each sends one message at a time.
    pub workers: usize,
    /// The mean time to send a message.
    pub processing_time: Time,
    /// The TTL of a notification.
    pub ttl: Time,
    /// Whether a notification that expires unsent is enqueued again.
    pub customers_retry: bool,
    /// When the outage, traffic spike or burst starts.
    pub fault_start: Time,
    /// How long the workers are down.
    pub outage: Time,
    /// The factor by which the arrival rate rises for [`SPIKE_DURATION`].
    pub spike: f64,
    /// The number of extra notifications that are enqueued in one burst.
    pub burst: u32,
    /// The one-way network latency between the shops and the workers.
    pub network: Time,
    /// The measurement period. It covers the messages that are enqueued in it.
    pub measured_period: (Time, Time),
    /// When the run ends.
    pub end: Time,
}

/// How long a traffic spike lasts.
pub const SPIKE_DURATION: Time = secs(3_600);

/// A message to a customer.
#[derive(Clone, Copy, Debug)]
pub struct Message {
    /// Identifies the message.
    pub key: Key,
    /// When it was enqueued.
    pub enqueued_at: Time,
    /// Whether it is an invoice rather than a notification.
    pub is_invoice: bool,
}

/// What the shops and the pipeline send each other.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// Enqueues a message.
    Enqueue(Message),
    /// Reports that a message has been sent.
    Sent(Message),
}

sim::nodes! {
    /// A node. The shops are node 0.
    pub enum Part: Msg { Shops, Pipeline }
}

impl Default for System {
    /// The system in the brief, with no fault.
    fn default() -> Self {
        System {
            rate: 5.0,
            invoices: 0.2,
            workers: 6,
            processing_time: secs(1),
            ttl: mins(10),
            customers_retry: false,
            fault_start: FAULT_START,
            outage: Time::ZERO,
            spike: 1.0,
            burst: 0,
            network: ms(1),
            measured_period: (FAULT_START, mins(100)),
            end: mins(220),
        }
    }
}

impl System {
    /// The workers' capacity, in messages/s.
    pub fn capacity(&self) -> f64 {
        self.workers as f64 / self.processing_time.as_secs()
    }

    /// The start and end of the measurement period, in the whole minutes by which messages are counted.
    pub(crate) fn counted_minutes(&self) -> (u64, u64) {
        let (from, to) = self.measured_period;
        (from.as_ns() / SLICE.as_ns(), to.as_ns() / SLICE.as_ns())
    }

    /// A message's TTL.
    pub fn ttl_of(&self, message: &Message) -> Time {
        if message.is_invoice { INVOICE_TTL } else { self.ttl }
    }
}

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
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
        let mut sim = Sim::new(seed, Dist::Constant(system.network));
        sim.add(Shops::new(system, seed).into());
        sim.add(Pipeline::new(system, policy).into());
        SystemRun { simulation: Simulation::new(sim) }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> SystemRun {
        self.simulation.run_to_end();
        self
    }

    /// The measurements so far.
    pub fn totals(&self) -> Totals {
        let mut totals = self.sim.only::<Shops>().totals.clone();
        totals.merge(&self.sim.only::<Pipeline>().totals);
        totals
    }
}
