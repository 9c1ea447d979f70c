//! The hedging policy trait, with its inputs and outputs.

use sim::Time;

/// What a policy can do about an outstanding leaf request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// Send a hedged request to the other replica now. Each leaf request can be hedged only once.
    Hedge,
    /// Call the policy again after this interval (at least 1 ms, and at most 50 calls per request).
    AskAgain(Time),
    /// Wait for the original request, and never call the policy for it again.
    Wait,
}

/// What a policy can see when it is called for a leaf request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// How long this request has been outstanding. It is 0 ms on the first call.
    pub waited: Time,
    /// The number of leaves that this query called.
    pub leaves: u32,
    /// The number of this query's leaves that have not responded yet, including this one.
    pub still_waiting: u32,
    /// The number of original leaf requests that the root sent in the last second, across all queries.
    pub requests_last_second: u32,
    /// The number of hedged requests that the root sent in the last second, across all queries.
    pub hedges_last_second: u32,
}

/// A hedging policy. One instance handles all of a root's queries, one decision at a time.
pub trait Policy {
    /// Called when a leaf request is sent, and again after each [`Action::AskAgain`] if the request is still
    /// outstanding.
    fn decide(&mut self, observation: &Observation) -> Action;
}
