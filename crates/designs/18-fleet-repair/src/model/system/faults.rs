//! What each fault does to a node, and when faults strike.

use super::{Fault, INCIDENT_START, NODES, RACK_SIZE, System, hours, in_minutes, minutes, sample};
use crate::model::policy::State;
use sim::{Stream, Time};

const MEAN_TRANSIENT: Time = minutes(3);
const HANGS_PER_DAY: u64 = 12;
const DEATHS_PER_DAY: u64 = 4;

impl Fault {
    /// Whether the node stops serving users, as well as failing its check.
    pub fn stops_serving(self) -> bool {
        !matches!(self, Fault::FalseAlarm | Fault::BadUpdate)
    }

    /// Whether an incident of this kind strikes whole racks.
    pub fn affects_racks(self) -> bool {
        matches!(self, Fault::Dead | Fault::Partitioned)
    }

    /// Whether an incident of this kind can end without any repair.
    pub(crate) fn ends_by_itself(self) -> bool {
        !matches!(self, Fault::Hung | Fault::Dead)
    }

    /// Whether the node still has this fault when a repair ends.
    pub(super) fn survives(self, repair: State) -> bool {
        match self {
            Fault::Transient | Fault::Hung | Fault::BadUpdate => false,
            Fault::Dead | Fault::Partitioned => repair == State::Rebooting,
            Fault::FalseAlarm => true,
        }
    }
}

/// A fault that strikes many nodes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Incident {
    pub(crate) fault: Fault,
    /// In racks if the fault strikes racks, and otherwise in nodes.
    pub(crate) size: u64,
    /// A seed puts the racks or nodes in a random order, and the incident passes over this many at the front.
    pub(crate) spares: u64,
    pub(crate) start: Time,
    /// Each victim is struck at a random time within this period.
    pub(crate) spread_over: Time,
    /// How long a partition, a false alarm or a bad update lasts.
    pub(crate) lasts: Time,
}

impl Incident {
    /// An incident that strikes all its victims at [`INCIDENT_START`].
    pub(crate) const fn new(fault: Fault, size: u64) -> Incident {
        Incident { fault, size, spares: 0, start: INCIDENT_START, spread_over: Time::ZERO, lasts: Time::ZERO }
    }

    /// A system's own incident, in which only a partition ends.
    pub(super) fn of(system: &System) -> Option<Incident> {
        let fault = system.incident?;
        let size = if fault.affects_racks() {
            system.racks
        } else {
            system.nodes
        };
        let lasts = if fault == Fault::Partitioned {
            system.partition_lasts
        } else {
            Time::MAX
        };
        Some(Incident { spread_over: system.spread_over, lasts, ..Incident::new(fault, size as u64) })
    }

    /// When it has struck every victim, and only repairs are left to do.
    pub(crate) fn end(&self) -> Time {
        self.start + self.spread_over.max(self.lasts)
    }

    /// The fault on each victim.
    pub(super) fn node_faults(&self, seed: u64) -> Vec<NodeFault> {
        let (fault, mut rng) = (self.fault, Stream::new(seed, 104));
        let mut draw =
            |total| sample(total, (self.spares + self.size) as usize, &mut rng).split_off(self.spares as usize);
        let victims: Vec<usize> = if fault.affects_racks() {
            let racks = draw(NODES / RACK_SIZE).into_iter();
            racks
                .flat_map(|rack| rack * RACK_SIZE..(rack + 1) * RACK_SIZE)
                .collect()
        } else {
            draw(NODES)
        };
        let node_fault = |node| {
            let from = self.start + minutes(rng.below(0, in_minutes(self.spread_over) as u64));
            let until = match fault {
                Fault::Partitioned => from + self.lasts,
                Fault::FalseAlarm | Fault::BadUpdate => self.end(),
                Fault::Transient => from + rng.exponential(MEAN_TRANSIENT),
                Fault::Hung | Fault::Dead => Time::MAX,
            };
            NodeFault { node, fault, from, until, in_incident: true }
        };
        victims.into_iter().map(node_fault).collect()
    }
}

/// One fault on one node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeFault {
    pub(super) node: usize,
    pub(crate) fault: Fault,
    pub(crate) from: Time,
    /// When it clears without a repair.
    pub(crate) until: Time,
    /// False for an everyday fault.
    pub(crate) in_incident: bool,
}

impl NodeFault {
    /// An everyday fault that never clears by itself.
    pub(super) fn lasting(node: usize, fault: Fault, from: Time) -> NodeFault {
        NodeFault { node, fault, from, until: Time::MAX, in_incident: false }
    }
}

/// A run's everyday faults.
pub(super) fn everyday_faults(system: &System, seed: u64) -> Vec<NodeFault> {
    // A death during an incident could destroy a shard's last replica, which no policy can prevent.
    let deaths = if system.incident.is_none() { DEATHS_PER_DAY } else { 0 };
    [
        everyday(
            Fault::Transient,
            system.transients,
            system.end(),
            Stream::new(seed, 101),
        ),
        everyday(Fault::Hung, HANGS_PER_DAY, system.end(), Stream::new(seed, 102)),
        everyday(Fault::Dead, deaths, system.end(), Stream::new(seed, 103)),
    ]
    .concat()
}

/// Strikes random nodes at random times. The count is fixed, so that a day has as many faults as the brief says.
fn everyday(fault: Fault, per_day: u64, end: Time, mut rng: Stream) -> Vec<NodeFault> {
    let mut node_faults = Vec::new();
    for day in (0..).map(|day| hours(24 * day)).take_while(|day| *day < end) {
        for _ in 0..per_day {
            let from = day + minutes(rng.below(0, 24 * 60));
            let mut node_fault = NodeFault::lasting(rng.below(0, NODES as u64) as usize, fault, from);
            if fault == Fault::Transient {
                node_fault.until = from + rng.exponential(MEAN_TRANSIENT);
            }
            node_faults.push(node_fault);
        }
    }
    node_faults
}
