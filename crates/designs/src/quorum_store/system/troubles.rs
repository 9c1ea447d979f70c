//! What goes wrong, as the engine's faults.

use super::{Setup, ZONES, zone};
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule, partition};
use sim::{Id, Time};

/// What can go wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Wrong {
    /// The copies in so many zones, the first ones, stand still, and lose nothing; the fronts go on.
    ZonesLost(u32),
    /// Writes do not reach the copies in so many zones, the last ones; reads do.
    WritesCut(u32),
    /// The first zone, its copies and its front, is cut off from the others.
    Split,
}

/// One thing that goes wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Trouble {
    /// What.
    pub what: Wrong,
    /// From then on.
    pub from: Time,
    /// For so long; [`Time::MAX`]: for good.
    pub lasting: Time,
}

impl Trouble {
    /// The trouble as the engine's faults.
    pub(super) fn faults(&self, setup: &Setup) -> Schedule {
        let copies =
            |of: &dyn Fn(u32) -> bool| -> Vec<Id> { (0..setup.settings.copies).filter(|c| of(zone(*c))).collect() };
        let Trouble { what, from, lasting } = *self;
        let fault = |who, what| Schedule(vec![Fault { who: FaultTarget::Some(who), what, from, lasting }]);
        match what {
            Wrong::ZonesLost(zones) => fault(copies(&|z| z < zones), FaultKind::Down),
            Wrong::WritesCut(zones) => {
                let to = FaultTarget::Some(copies(&|z| z >= ZONES - zones.min(ZONES)));
                fault(
                    (0..ZONES).map(|front| setup.writer(front)).collect(),
                    FaultKind::Cut { to },
                )
            }
            Wrong::Split => {
                let side = |of: &dyn Fn(u32) -> bool| {
                    let fronts = (0..ZONES)
                        .filter(|f| of(*f))
                        .flat_map(|f| [setup.writer(f), setup.reader(f)]);
                    FaultTarget::Some(copies(of).into_iter().chain(fronts).collect())
                };
                Schedule(partition(side(&|z| z == 0), side(&|z| z != 0), from, lasting).to_vec())
            }
        }
    }
}
