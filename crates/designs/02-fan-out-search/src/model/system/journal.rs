//! What the cell records, for the example of a failure and for the essay's figures.

use super::Key;
use crate::model::policy::{Action, Observation};
use sim::Time;

/// An entry in the journal.
#[derive(Clone, Copy, Debug)]
pub enum Entry {
    /// Something happened to one leaf request of the query that arrived at `began`.
    Request {
        /// Identifies the query.
        began: Time,
        /// The shard that the request is for.
        shard: u16,
        /// What happened.
        step: Step,
    },
    /// A query ended.
    Finished(Response),
}

#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// The policy was called. `machine` is the leaf machine that got the original request.
    Decided {
        observation: Observation,
        action: Action,
        machine: u32,
    },
    /// The shard's first response arrived.
    Responded {
        is_hedge: bool,
    },
    Rejected {
        is_hedge: bool,
    },
}

/// How a query ended.
#[derive(Clone, Copy, Debug)]
pub struct Response {
    /// When it arrived.
    pub began: Time,
    /// How long it took.
    pub latency: Time,
    /// Whether every shard responded.
    pub is_complete: bool,
    /// The number of hedged requests.
    pub hedges: usize,
    /// The processing time of its slowest shard, if each had used its faster replica. No policy can beat this.
    pub least_work: Time,
}

/// An entry that follows one request to one replica. It is a separate type so that an example never sees it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Movement {
    pub(crate) key: Key,
    pub(crate) stage: Stage,
}

impl Movement {
    /// The leaf machine that the request is for, counting from 0.
    pub(crate) fn machine(&self) -> u32 {
        2 * u32::from(self.key.shard) + u32::from(self.key.replica)
    }

    /// Tells this request from every other in the run.
    pub(crate) fn id(&self) -> (u64, u32) {
        (self.key.query.tag(0), self.machine())
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Stage {
    /// `began` identifies the query.
    Sent {
        began: Time,
        is_hedge: bool,
    },
    Queued,
    /// It was started or cancelled.
    Dequeued,
    /// The queue was full.
    Rejected,
    /// Its response reached the root, which may no longer need it.
    Responded,
    /// The query reached its deadline without this shard. Only the original request gets this entry.
    MissedDeadline,
}
