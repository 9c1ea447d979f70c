//! The built-in worker policies.

use crate::model::policy::{Action, Payment, Policy, SearchResult, hours};
use sim::Time;

/// Retries with the same key until the provider confirms the charge.
pub struct AlwaysRetry;

impl Policy for AlwaysRetry {
    fn decide(&mut self, _: &Payment) -> Action {
        Action::Retry
    }
}

/// Cancels duplicate orders that can't have been charged, and searches before it reuses a key that may have expired.
pub struct CheckFirst {
    /// How long the provider keeps a key.
    pub retention: Time,
}

impl Policy for CheckFirst {
    fn decide(&mut self, payment: &Payment) -> Action {
        match payment.search {
            SearchResult::Found => Action::MarkPaid,
            _ if payment.reordered && payment.timeouts == 0 => Action::Cancel,
            SearchResult::NotSearched if payment.age + hours(1) > self.retention => Action::Search,
            _ => Action::Retry,
        }
    }
}
