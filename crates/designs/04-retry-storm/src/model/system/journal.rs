//! What the system records, for the example of a failure and for the essay's figures.

use crate::model::policy::{Next, Observation};
use sim::parts::Key;

/// An entry in the journal.
#[derive(Clone, Copy, Debug)]
pub enum Entry {
    /// An attempt joined the dependency's queue.
    Queued,
    /// An attempt left the queue.
    Dequeued,
    /// Something happened to the request with this number.
    Request(u64, Step),
}

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Arrived {
        shard: u32,
        is_shard_healthy: bool,
    },
    /// `may_send` rejected an attempt, which ends the request.
    Rejected(Observation),
    /// An attempt failed, and `on_failure` decided what to do.
    Failed(Observation, Next),
    /// No more attempts will be made.
    Abandoned,
    Responded,
}

/// An entry that follows one attempt. It is a separate type so that an example, which follows requests, never sees it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Movement {
    pub(crate) key: Key,
    pub(crate) stage: Stage,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Stage {
    Sent {
        request: u64,
    },
    /// The queue was full.
    Rejected,
    /// It was removed from the queue, having timed out.
    Dropped,
    Started,
    Finished,
    TimedOut,
}
