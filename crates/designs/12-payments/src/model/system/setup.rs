//! The shop's configuration, workload and faults.

use design_kit::units::mins;
use sim::{Dist, Stream, Time, secs};

/// When the fault begins.
pub const FAULT_START: Time = mins(1);
/// How long a checkout waits for the popular item's row lock.
pub const LOCK_TIMEOUT: Time = secs(5);
/// The time between the worker's turns on one order.
pub const TURN_INTERVAL: Dist = Dist::Uniform(secs(15), secs(45));
/// How long the worker has to resolve an order, once every component has recovered.
pub const RESOLVE_WITHIN: Time = mins(5);
/// The shape of the provider's log-normal latency, which puts its p99 at about five times its median.
pub const LATENCY_SIGMA: f64 = 0.7;

/// How a checkout coordinates the database and the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protocol {
    /// Charge, then record the order.
    DualWrite,
    /// Lock the stock row, authorise, commit, then capture.
    TwoPhaseCommit,
    /// Record the order, then charge until it succeeds.
    Outbox,
    /// Record the order, authorise, then capture or compensate.
    Saga,
}

impl Protocol {
    /// Whether a payment is split into an authorisation and a capture.
    pub fn authorises(self) -> bool {
        matches!(self, Protocol::TwoPhaseCommit | Protocol::Saga)
    }
}

/// What goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Nothing.
    None,
    /// The provider is slow.
    Brownout,
    /// The provider refuses connections.
    Outage,
    /// Every call loses either its request or its response.
    LostMessages,
    /// The shop's database rejects writes.
    ReadOnly,
}

/// Everything that defines a run, apart from the worker's policy. Shares are fractions of 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Setup {
    /// The checkout protocol.
    pub protocol: Protocol,
    /// Whether a repeated checkout reuses the basket's order and key. Applies to dual write and outbox.
    pub key_per_basket: bool,
    /// The timeout for each call to the provider.
    pub timeout: Time,
    /// The fault, which begins at [`FAULT_START`].
    pub fault: Fault,
    /// How long it lasts. Only the shoppers who arrive in this period are measured.
    pub fault_duration: Time,
    /// The factor by which a brownout raises the provider's latency.
    pub slowdown: f64,
    /// When messages are lost, the share of orders that lose their responses. The others lose their requests.
    pub lost_responses: f64,
    /// When the worker stops, measured from the start of the fault.
    pub worker_stops_after: Time,
    /// How long the worker is down.
    pub worker_downtime: Time,
    /// New shoppers per second.
    pub rate: f64,
    /// The share of shoppers who want the popular item.
    pub popular_share: f64,
    /// The probability that a shopper checks out again after each error.
    pub retry_share: f64,
    /// The mean time until they do.
    pub retry_delay: Time,
    /// The share of shoppers who place one more order if theirs stays pending.
    pub reorder_share: f64,
    /// The mean time until they do.
    pub reorder_delay: Time,
    /// The provider's median latency.
    pub latency: Time,
    /// How long the provider keeps a key after the request that stored it.
    pub retention: Time,
    /// How long a charge takes to appear in the provider's search index.
    pub search_lag: Time,
    /// The cost of a wrong charge, in dollars.
    pub refund_cost: f64,
    /// The cost of a lost sale, in dollars.
    pub margin: f64,
    /// Whether the seed varies the fault's duration by up to 50%, so that a policy can't time it.
    pub varies: bool,
}

impl Setup {
    pub(crate) fn for_seed(mut self, seed: u64) -> Setup {
        if self.varies {
            self.fault_duration = self.fault_duration.scale(0.5 + Stream::new(seed, 1_000).unit());
        }
        self
    }

    /// When the fault ends.
    pub fn fault_end(&self) -> Time {
        FAULT_START + self.fault_duration
    }

    /// When shoppers stop arriving.
    pub fn end(&self) -> Time {
        self.fault_end() + mins(3)
    }

    /// When the fault has ended and the worker is running again.
    pub(crate) fn recovery(&self) -> Time {
        match self.worker_downtime {
            Time::ZERO => self.fault_end(),
            downtime => self.fault_end().max(FAULT_START + self.worker_stops_after + downtime),
        }
    }

    pub(super) fn is_during_fault(&self, time: Time) -> bool {
        (FAULT_START..self.fault_end()).contains(&time)
    }

    pub(super) fn fault_at(&self, time: Time) -> Fault {
        if self.is_during_fault(time) {
            self.fault
        } else {
            Fault::None
        }
    }
}
