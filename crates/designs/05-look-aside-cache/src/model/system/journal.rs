//! What the web servers record, for the example of a failure and for the essay's figures. Cache hits are not recorded.

use crate::model::policy::{Observation, OnError, OnMiss};
use sim::Time;

/// Something that happened to one key.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// The key's index, in order of popularity.
    pub(crate) key: usize,
    pub(crate) step: Step,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Step {
    /// The key's value changed, so its entry is stale.
    Changed,
    /// A request found no fresh entry, while `in_flight` queries for its key were in flight.
    Missed {
        observation: Observation,
        action: OnMiss,
        in_flight: u32,
    },
    /// A query failed.
    Failed {
        observation: Observation,
        action: OnError,
        is_timeout: bool,
    },
    /// A query's result was stored.
    Filled,
    /// A request that had missed got a response.
    Served { arrived_at: Time, stale_for: Time },
}
