//! The store's faults, and their translation into the engine's.

use super::{Setup, ZONES, zone};
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule, partition};
use sim::{Id, Time};

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum StoreFaultKind {
    /// The replicas in the first n zones are down but keep their data. The coordinators keep running.
    ZonesDown(u32),
    /// Writes can't reach the replicas in the last n zones, but reads can.
    WritesBlocked(u32),
    /// The first zone's replicas and coordinator are partitioned from the other zones.
    FirstZonePartitioned,
    /// The replicas in this zone are down but keep their data. Its coordinator keeps running.
    ZoneDown(u32),
    /// This zone's replicas and coordinator are partitioned from the other zones.
    ZonePartitioned(u32),
}

/// One fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StoreFault {
    /// The kind of fault.
    pub kind: StoreFaultKind,
    /// When it starts.
    pub from: Time,
    /// How long it lasts. [`Time::MAX`] means forever.
    pub lasting: Time,
}

impl StoreFault {
    /// Translates the fault into the engine's schedule.
    pub(super) fn schedule(&self, setup: &Setup) -> Schedule {
        let copies =
            |of: &dyn Fn(u32) -> bool| -> Vec<Id> { (0..setup.settings.copies).filter(|c| of(zone(*c))).collect() };
        let StoreFault { kind, from, lasting } = *self;
        let fault = |who, kind| Schedule(vec![Fault { who: FaultTarget::Some(who), what: kind, from, lasting }]);
        let isolate = |isolated: u32| {
            let side = |of: &dyn Fn(u32) -> bool| {
                let coordinators = (0..ZONES)
                    .filter(|f| of(*f))
                    .flat_map(|f| [setup.writer(f), setup.reader(f)]);
                FaultTarget::Some(copies(of).into_iter().chain(coordinators).collect())
            };
            Schedule(partition(side(&|z| z == isolated), side(&|z| z != isolated), from, lasting).to_vec())
        };
        match kind {
            StoreFaultKind::ZoneDown(down) => fault(copies(&|z| z == down), FaultKind::Down),
            StoreFaultKind::ZonesDown(zones) => fault(copies(&|z| z < zones), FaultKind::Down),
            StoreFaultKind::WritesBlocked(zones) => {
                let to = FaultTarget::Some(copies(&|z| z >= ZONES - zones.min(ZONES)));
                fault(
                    (0..ZONES).map(|coordinator| setup.writer(coordinator)).collect(),
                    FaultKind::Cut { to },
                )
            }
            StoreFaultKind::FirstZonePartitioned => isolate(0),
            StoreFaultKind::ZonePartitioned(isolated) => isolate(isolated),
        }
    }
}
