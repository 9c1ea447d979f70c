//! What the partition records, for the example of a failure. Brokers have the model's numbers, not the policy's.

use super::Fate;
use super::schedules::ScheduledFault;
use crate::model::policy::{Elect, Replica};
use sim::Time;

/// One event in a recorded run.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// A fault began, and erased these records from the broker's log.
    Failed {
        /// The fault, and the broker that it hit.
        fault: ScheduledFault,
        /// The numbers of the records.
        erased: Vec<u32>,
    },
    /// A fault ended.
    Returned {
        /// The broker that is back.
        broker: usize,
    },
    /// The controller's state at the start, in every tick and after each election.
    Members {
        /// The leader, if there is one.
        leader: Option<usize>,
        /// The brokers in the ISR.
        isr: Vec<usize>,
    },
    /// A call to the policy's `accepts`.
    Accepts {
        /// The size of the ISR.
        isr_size: u32,
        /// What the policy returned.
        accepted: bool,
    },
    /// A call to the policy's `elect`.
    Elects {
        /// The candidates.
        replicas: Vec<Replica>,
        /// What the policy returned.
        choice: Elect,
    },
    /// The leader acknowledged a write.
    Acknowledged {
        /// The record's number.
        record: u32,
    },
    /// A follower discarded the records that a new leader lacks.
    Discarded {
        /// The follower.
        broker: usize,
        /// The numbers of the records.
        records: Vec<u32>,
    },
    /// When each record was written, its fate, and whether it is in the log.
    Ended(Vec<(Time, Fate, bool)>),
}

impl Entry {
    /// The leader, if this is an election that produced one.
    pub(crate) fn elected(&self) -> Option<usize> {
        match self {
            Entry::Elects { replicas, choice: Elect::Broker(broker) } if replicas.get(*broker)?.up => Some(*broker),
            _ => None,
        }
    }
}
