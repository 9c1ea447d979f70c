//! What the load balancer records, for the example of a failure and for recordings.

use super::Outcome;
use crate::model::policy::{Fleet, Server};
use sim::Time;

/// An entry in the journal.
pub enum Entry {
    /// The policy was asked for a weight.
    Weighed(Weighed),
    /// A request was sent to no server.
    Rejected,
    /// A request that was sent to a server ended.
    Completed {
        /// When it arrived.
        began: Time,
        /// The server that it was sent to.
        server: usize,
        /// How it ended.
        outcome: Outcome,
    },
}

/// A call for a weight, and its result.
#[derive(Clone, Copy)]
pub struct Weighed {
    pub(crate) server: Server,
    pub(crate) fleet: Fleet,
    pub(crate) weight: f64,
}
