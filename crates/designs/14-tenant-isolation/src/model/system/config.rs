//! The service's settings, and the choices that each seed makes within them.

use crate::model::layout::{Layout, Shard, WORKERS};
use crate::model::policy::TENANT_IDS;
use sim::{Stream, Time, ms, secs};

/// The number of regular tenants. It divides evenly among the shards of every layout.
pub const TENANTS: usize = 168;
/// The mean of the exponentially distributed service time.
pub const SERVICE_TIME: Time = ms(10);
/// A response that takes longer than this is a failure.
pub const TIMEOUT: Time = secs(1);
/// Requests/s from each poison tenant.
pub(crate) const POISON_RATE: u64 = 10;
/// A random stream that no node uses.
const PLAN_STREAM: u64 = 1_000;

/// What happens during the measured period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Nothing.
    None,
    /// New tenants send requests that crash the worker that receives them.
    Poison,
    /// New tenants send valid requests at a high rate.
    Flood,
    /// Random workers crash, through no fault of any tenant.
    Hardware,
}

/// The service and its workload.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct System {
    /// How tenants are assigned to workers.
    pub layout: Layout,
    /// The regular tenants' load, as a fraction of the whole fleet's capacity.
    pub utilisation: f64,
    /// What goes wrong.
    pub fault: Fault,
    /// The number of new tenants or hardware failures, at most 4.
    pub count: usize,
    /// Requests/s from each flooding tenant.
    pub flood_rate: f64,
    /// The length of the measured period.
    pub duration: Time,
}

impl System {
    /// Requests/s from all regular tenants.
    pub(super) fn regular_rate(&self) -> f64 {
        self.utilisation * WORKERS as f64 / SERVICE_TIME.as_secs()
    }

    /// The requests/s that a healthy fleet can serve beyond the regular load.
    pub(crate) fn spare_capacity(&self) -> f64 {
        WORKERS as f64 / SERVICE_TIME.as_secs() - self.regular_rate()
    }

    /// Requests/s from all new tenants.
    pub(super) fn new_rate(&self) -> f64 {
        match self.fault {
            Fault::None | Fault::Hardware => 0.0,
            Fault::Poison => POISON_RATE as f64 * self.count as f64,
            Fault::Flood => self.flood_rate * self.count as f64,
        }
    }
}

/// The details of one run. Tenants are indexed with the regular ones first.
pub(super) struct Plan {
    pub(super) start: Time,
    pub(super) end: Time,
    pub(super) shards: Vec<Shard>,
    /// The IDs that the policy sees, which reveal nothing about a tenant.
    pub(super) ids: Vec<usize>,
    /// The workers whose hardware fails.
    pub(super) failing: Vec<usize>,
}

impl Plan {
    pub(super) fn new(system: &System, seed: u64) -> Plan {
        let rng = &mut Stream::new(seed, PLAN_STREAM);
        let start = secs(rng.below(3, 8));
        let regular = system.layout.shards().into_iter().cycle().take(TENANTS);
        // The fixed pairs exist in every layout, so a new tenant hits the same workers on both sides of a comparison.
        let shards = regular.chain(shuffled(Layout::Fixed.shards(), rng)).collect();
        let mut failing = shuffled((0..WORKERS).collect(), rng);
        failing.truncate(if system.fault == Fault::Hardware {
            system.count
        } else {
            0
        });
        Plan {
            start,
            end: start + system.duration,
            shards,
            ids: shuffled((0..TENANT_IDS).collect(), rng),
            failing,
        }
    }
}

fn shuffled<T>(mut items: Vec<T>, rng: &mut Stream) -> Vec<T> {
    for last in (1..items.len()).rev() {
        items.swap(last, rng.below(0, last as u64 + 1) as usize);
    }
    items
}
