//! What the router records for the example of a failure and for samples.

use crate::model::layout::Shard;
use crate::model::policy::{Request, Route};
use sim::Time;
use std::ops::Range;

/// One event in a recorded run.
#[derive(Clone, Debug)]
pub enum Entry {
    /// The policy's clock is this far ahead in the run that follows.
    Aged {
        /// How long the router has already been running.
        uptime: Time,
    },
    /// A run began.
    Started(Start),
    /// A request arrived.
    Routed(Routing),
    /// A worker responded to the oldest request that it had.
    Responded {
        /// The worker's index.
        worker: usize,
    },
    /// A worker went down.
    Crashed {
        /// The worker's index.
        worker: usize,
    },
}

/// The plan of a run. Tenants are indexed with the regular ones first.
#[derive(Clone, Debug, Default)]
pub struct Start {
    /// The measured period, during which the fault is active.
    pub period: Range<Time>,
    /// Each tenant's ID.
    pub ids: Vec<usize>,
    /// Each tenant's workers.
    pub shards: Vec<Shard>,
}

/// One call to the policy.
#[derive(Clone, Copy, Debug)]
pub struct Routing {
    /// The tenant's index, not its ID.
    pub tenant: usize,
    /// The workers that the policy saw as `first` and `second`.
    pub shard: Shard,
    /// `now` is the run's own time, without the uptime.
    pub request: Request,
    /// What the policy returned.
    pub route: Route,
    /// The healthy worker that the request went to.
    pub target: Option<usize>,
    /// The new tenants' requests at each worker in `shard`.
    pub new_in_flight: [u32; 2],
}
