//! The basket workload and its faults, which both the operate step and the text's numbers use.

use crate::model::system::{Baskets, Repair, Settings, Setup, StoreFault, StoreFaultKind, Work};
use sim::{Time, secs};

/// The basket workload, with N = 3, R = 2 and W = 1. After 50 ms, a read continues with one reply.
pub(crate) fn baskets(faults: Vec<StoreFault>) -> Setup {
    let settings = Settings { repair: Repair::AfterReads, ..Settings::of(3, 2, 1) };
    Setup { settings, work: Work::Baskets(Baskets::default()), faults, ..Setup::default() }
}

/// The duration of a partition or a zone outage.
pub(crate) const FAULT_DURATION: Time = secs(15);
const FAULT_START: Time = secs(5);

/// Partitions the first zone from the others.
pub(crate) fn first_zone_partitioned(lasting: Time) -> StoreFault {
    StoreFault { kind: StoreFaultKind::FirstZonePartitioned, from: FAULT_START, lasting }
}

/// Takes the first zone's replicas down. They recover with their data.
pub(crate) fn first_zone_down() -> StoreFault {
    StoreFault { kind: StoreFaultKind::ZonesDown(1), from: FAULT_START, lasting: FAULT_DURATION }
}
