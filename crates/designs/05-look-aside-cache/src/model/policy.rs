//! The cache-miss policy that learners implement.

use sim::Time;

/// What to do with a request whose key is absent from the cache, or whose entry is stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnMiss {
    /// Query the database and wait for the result.
    Fetch,
    /// Wait for another request's query for the same key.
    Wait,
    /// Return the stale entry, or an error if there is none.
    ServeStale,
    /// Fail the request immediately.
    Reject,
}

/// What to do when a query fails, either with a database error or by timing out after 1 s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnError {
    /// Fail the waiting requests.
    GiveUp,
    /// Return the stale entry to the waiting requests, if there is one.
    ServeStale,
    /// Send the query again immediately.
    Retry,
    /// Delete the cache entry and fail the waiting requests.
    Delete,
}

/// The state that a policy can base its decision on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// The number of queries in flight, across all keys.
    pub queries: u32,
    /// Time since the latest unanswered query for this key was sent, or [`Time::MAX`] if there is none. A query that
    /// failed counts as unanswered.
    pub asked: Time,
    /// Whether the cache has a stale entry for this key.
    pub has_copy: bool,
}

/// A learner's policy, in the form that the checker takes.
pub type Answer = Box<dyn Policy>;

/// Decides how to handle cache misses and failed queries.
pub trait Policy {
    /// Called when a request finds no fresh entry for its key.
    fn on_miss(&mut self, observation: &Observation) -> OnMiss;

    /// Called when a query returns an error or times out.
    fn on_error(&mut self, observation: &Observation) -> OnError;
}

impl Policy for Answer {
    fn on_miss(&mut self, observation: &Observation) -> OnMiss {
        (**self).on_miss(observation)
    }

    fn on_error(&mut self, observation: &Observation) -> OnError {
        (**self).on_error(observation)
    }
}
