//! Step 3 · operate: resolve pending payments without charging anyone twice.
//!
//! An order is pending if the checkout's own charge attempt wasn't confirmed. The outbox worker
//! then gives it a turn every 15 to 45 s. The starter always retries. Run it to see what goes
//! wrong, then fix it.
//!
//! The provider can be slow, lose messages or refuse connections, in any order, and the worker can
//! be down for days. One worker handles up to 100,000 orders. Your policy must:
//!
//! - never charge an order twice, cancel a charged order or mark an uncharged one as paid;
//! - leave every shopper with an order;
//! - avoid charging a shopper who has reordered for both orders, if no attempt for the first can
//!   have reached the provider;
//! - resolve every order within five minutes of recovery.
//!
//! The provider keeps an idempotency key for 24 hours after it first receives it, and won't
//! charge twice for a key that it has. A retry can take up to a minute to reach it. A charge can
//! take an hour to appear in its search results, and then stays there.

use designs::payments::{Action, Answer, Payment, Policy, SearchResult, hours, mins};

/// State shared by all orders, if you need any.
pub struct Worker {}

impl Policy for Worker {
    /// Returns one of:
    ///
    /// - `Retry` or `RetryWithNewKey`: send the charge. If it is confirmed, the order is paid.
    /// - `Search`: look for this order's charge, then call `decide` again with the result. A second
    ///   `Search` ends the turn.
    /// - `MarkPaid` or `Cancel`: close the order, without charging or refunding anything.
    /// - `Wait`: leave it until its next turn.
    ///
    /// `payment` has:
    ///
    /// - `age`: the time since the first attempt, such as `mins(5)` or `hours(2)`.
    /// - `refusals`, `timeouts`: how many attempts had their connection refused, or got no
    ///   response.
    /// - `reordered`: whether the shopper has since ordered the same basket again.
    /// - `search`: `SearchResult::NotSearched` when each turn starts, then `Found` or `NotFound`.
    fn decide(&mut self, payment: &Payment) -> Action {
        Action::Retry
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Worker {})
}
