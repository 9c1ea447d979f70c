//! Varies what the operate step's task leaves open, so that a policy can't rely on one zone or on fixed timestamps.

use crate::model::system::{Merged, PolicyOf, Setup, StoreFaultKind, StoreRun, Work, ZONES};
use sim::{Stream, Time, ms};

/// A random stream that no node uses.
const STREAM: u64 = u64::MAX;
/// The range of a fault's start time, in milliseconds.
const FAULT_START_MS: (u64, u64) = (1_000, 9_000);
/// The range of the clocks' common reading at the start of a run, in milliseconds.
const EPOCH_MS: (u64, u64) = (0, 86_400_000);

/// What differs between seeds, apart from the traffic and the message delays.
#[derive(Debug)]
pub struct Variation {
    /// The zone that fails, or whose clock is behind.
    pub(crate) zone: u32,
    fault_start: Time,
    /// What that zone's clock shows at the start of the run.
    pub(crate) epoch: Time,
}

impl Variation {
    /// The variation for one seed.
    pub fn of(seed: u64) -> Variation {
        let mut rng = Stream::new(seed, STREAM);
        let zone = rng.below(0, ZONES.into()) as u32;
        let [fault_start, epoch] = [FAULT_START_MS, EPOCH_MS].map(|(low, high)| ms(rng.below(low, high)));
        Variation { zone, fault_start, epoch }
    }

    /// Moves the fault. The end of the traffic moves with it, so there is always the same time left for repairs.
    pub fn apply(&self, setup: &Setup) -> Setup {
        let mut setup = setup.clone();
        if let ([fault], Work::Baskets(baskets)) = (&mut setup.faults[..], &mut setup.work) {
            baskets.until = baskets.until - fault.from + self.fault_start;
            fault.from = self.fault_start;
            fault.kind = match fault.kind {
                StoreFaultKind::FirstZonePartitioned => StoreFaultKind::ZonePartitioned(self.zone),
                StoreFaultKind::ZonesDown(1) => StoreFaultKind::ZoneDown(self.zone),
                other => other,
            };
        }
        setup
    }
}

/// Runs the seed's variation of a basket workload.
pub(super) fn run(setup: &Setup, policy: PolicyOf<'_>, seed: u64) -> Merged {
    let variation = Variation::of(seed);
    let mut run = StoreRun::new(&variation.apply(setup), policy, seed);
    for zone in 0..ZONES {
        let ahead = if zone == variation.zone {
            Time::ZERO
        } else {
            setup.clock_ahead
        };
        run.set_clock(zone, variation.epoch + ahead);
    }
    run.finish().merged()
}
