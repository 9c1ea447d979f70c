//! What the fleet records, for the example of a failure and for samples.

use crate::model::policy::{Action, Replica};
use sim::Time;

/// One event in a recorded run.
pub enum Entry {
    /// The soak test's incident with this index begins, or with `None`, ends.
    Incident(Option<usize>),
    /// A request arrived, and the policy was called.
    Routed {
        /// The tenant that sent it.
        tenant: usize,
        /// What the policy saw.
        replicas: Vec<Replica>,
        /// What it returned.
        action: Action,
    },
    /// A request joined a batch.
    Started {
        /// Its time to first token.
        ttft: Time,
        /// Whether its prefix was cached.
        is_hit: bool,
    },
    /// A request got its whole response.
    Completed {
        /// When it reached the router.
        arrived: Time,
        /// Its time to first token.
        ttft: Time,
        /// Whether its prefix was cached.
        is_hit: bool,
    },
}
