//! The policy that decides what the worker does with a pending payment.

use sim::{Time, secs};

/// A duration in hours: `hours(2)`.
pub const fn hours(count: u64) -> Time {
    secs(count.saturating_mul(3_600))
}

/// What the worker knows about the payment for one pending order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Payment {
    /// The time since the order was placed and its first charge attempt was sent.
    pub age: Time,
    /// The number of charge attempts whose connection was refused.
    pub refusals: u32,
    /// The number of charge attempts that got no response in time.
    pub timeouts: u32,
    /// Whether the shopper has since placed another order for the same basket.
    pub reordered: bool,
    /// The result of the search in this turn, if there was one.
    pub search: SearchResult,
}

/// What the provider's search index shows for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchResult {
    /// The worker has not searched in this turn.
    NotSearched,
    /// The index has a charge for the order.
    Found,
    /// The index has no charge for the order.
    NotFound,
}

/// What the worker does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Sends the charge with the stored idempotency key. If it succeeds, the order is marked as paid.
    Retry,
    /// Replaces the stored key, and then sends the charge.
    RetryWithNewKey,
    /// Searches for a charge by order ID, and calls the policy again with the result. A second search ends the turn.
    Search,
    /// Marks the order as paid, without calling the provider.
    MarkPaid,
    /// Cancels the order, without calling the provider.
    Cancel,
    /// Leaves the order until its next turn.
    Wait,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// The worker's policy. One instance handles every pending payment.
pub trait Policy {
    /// Decides what to do with one pending payment.
    fn decide(&mut self, payment: &Payment) -> Action;
}
