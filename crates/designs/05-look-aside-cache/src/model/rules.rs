//! The built-in policies.

use crate::model::policy::{Observation, OnError, OnMiss, Policy};
use sim::{Time, secs};

/// Every miss sends its own query.
#[derive(Clone, Copy, Debug)]
pub struct NoCoalescing {
    /// What to do when a query fails.
    pub after: OnError,
}

impl Policy for NoCoalescing {
    fn on_miss(&mut self, _: &Observation) -> OnMiss {
        OnMiss::Fetch
    }

    fn on_error(&mut self, _: &Observation) -> OnError {
        self.after
    }
}

/// Request coalescing, which memcached calls a lease: one request queries for a key, and the others wait for its
/// result. A request is rejected if its query would exceed the limit on queries in flight.
#[derive(Clone, Copy, Debug)]
pub struct Coalescing {
    /// How long to wait for a result before another query for the same key is allowed.
    pub requery_after: Time,
    /// The limit on queries in flight, across all keys.
    pub max_in_flight: u32,
}

impl Coalescing {
    /// The published policy: one query per key every 10 s, and no overall limit.
    pub const LEASE: Coalescing = Coalescing { requery_after: secs(10), max_in_flight: u32::MAX };
}

impl Policy for Coalescing {
    fn on_miss(&mut self, observation: &Observation) -> OnMiss {
        if observation.asked < self.requery_after {
            OnMiss::Wait
        } else if observation.queries < self.max_in_flight {
            OnMiss::Fetch
        } else {
            OnMiss::Reject
        }
    }

    fn on_error(&mut self, _: &Observation) -> OnError {
        OnError::GiveUp
    }
}
