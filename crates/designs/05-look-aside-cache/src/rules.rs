//! The built-in policies.

use crate::policy::{Observation, OnError, OnMiss, Policy};
use sim::{Time, secs};

/// No coalescing: every miss sends its own query.
#[derive(Clone, Copy, Debug)]
pub struct EachMiss {
    /// What to do when a query fails.
    pub after: OnError,
}

impl Policy for EachMiss {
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
pub struct OneForAll {
    /// How long to wait for a result before another query for the same key is allowed.
    pub again: Time,
    /// The limit on queries in flight, across all keys.
    pub most: u32,
}

impl OneForAll {
    /// The published policy: one query per key every 10 s, and no overall limit.
    pub const LEASE: OneForAll = OneForAll { again: secs(10), most: u32::MAX };
}

impl Policy for OneForAll {
    fn on_miss(&mut self, observation: &Observation) -> OnMiss {
        if observation.asked < self.again {
            OnMiss::Wait
        } else if observation.queries < self.most {
            OnMiss::Fetch
        } else {
            OnMiss::Reject
        }
    }

    fn on_error(&mut self, _: &Observation) -> OnError {
        OnError::GiveUp
    }
}
