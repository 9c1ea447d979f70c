//! Outside the catalogue: trusts the key for exactly 24 hours, although a retry takes time to arrive.
//! Rejected by: handles_any_payment_history
//! Must say: a key that expired while the retry was in flight

use designs::payments::{Action, Answer, Payment, Policy, SearchResult, hours};

pub struct Worker {}

impl Policy for Worker {
    fn decide(&mut self, payment: &Payment) -> Action {
        match payment.search {
            SearchResult::Found => Action::MarkPaid,
            _ if payment.reordered && payment.timeouts == 0 => Action::Cancel,
            SearchResult::NotSearched if payment.age > hours(24) => Action::Search,
            _ => Action::Retry,
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Worker {})
}
