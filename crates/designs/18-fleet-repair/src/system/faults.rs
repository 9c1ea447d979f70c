//! What each fault does to a node, and when faults strike.

use super::{Fault, INCIDENT_START, NODES, RACK_SIZE, System, hours, in_minutes, minutes, sample};
use crate::policy::State;
use sim::{Stream, Time};
use std::collections::VecDeque;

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

    /// Whether the node still has this fault when a repair ends.
    pub(super) fn survives(self, repair: State) -> bool {
        match self {
            Fault::Transient | Fault::Hung | Fault::BadUpdate => false,
            Fault::Dead | Fault::Partitioned => repair == State::Rebooting,
            Fault::FalseAlarm => true,
        }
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

/// All of a run's faults that don't depend on the policy, in order of time.
pub(super) fn schedule(system: &System, seed: u64) -> VecDeque<NodeFault> {
    // A death during an incident could destroy a shard's last replica, which no policy can prevent.
    let deaths = if system.incident.is_none() { DEATHS_PER_DAY } else { 0 };
    let mut node_faults = [
        everyday(
            Fault::Transient,
            system.transients,
            system.end(),
            Stream::new(seed, 101),
        ),
        everyday(Fault::Hung, HANGS_PER_DAY, system.end(), Stream::new(seed, 102)),
        everyday(Fault::Dead, deaths, system.end(), Stream::new(seed, 103)),
        incident(system, Stream::new(seed, 104)),
    ]
    .concat();
    node_faults.sort_by_key(|node_fault| node_fault.from);
    node_faults.into()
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

fn incident(system: &System, mut rng: Stream) -> Vec<NodeFault> {
    let Some(fault) = system.incident else {
        return Vec::new();
    };
    let victims: Vec<usize> = if fault.affects_racks() {
        let racks = sample(NODES / RACK_SIZE, system.racks, &mut rng).into_iter();
        racks
            .flat_map(|rack| rack * RACK_SIZE..(rack + 1) * RACK_SIZE)
            .collect()
    } else {
        sample(NODES, system.nodes, &mut rng)
    };
    let node_fault = |node| {
        let from = INCIDENT_START + minutes(rng.below(0, in_minutes(system.spread_over) as u64));
        let until = match fault {
            Fault::Partitioned => from + system.partition_lasts,
            Fault::Transient => from + rng.exponential(MEAN_TRANSIENT),
            _ => Time::MAX,
        };
        NodeFault { node, fault, from, until, in_incident: true }
    };
    victims.into_iter().map(node_fault).collect()
}
