//! What the root records, for the example of a failure and for the essay's figures.

use crate::policy::{Action, Observation};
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
