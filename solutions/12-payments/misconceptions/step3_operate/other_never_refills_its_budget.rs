//! Outside the catalogue: limits its retries with a budget that is never refilled.
//! Rejected by: handles_any_payment_history
//! Must say: It had already handled

use designs::payments::{Action, Answer, Payment, Policy, SearchResult, hours};

pub struct Worker {
    budget: u32,
}

impl Policy for Worker {
    fn decide(&mut self, payment: &Payment) -> Action {
        match payment.search {
            SearchResult::Found => Action::MarkPaid,
            _ if payment.reordered && payment.timeouts == 0 => Action::Cancel,
            SearchResult::NotSearched if payment.age >= hours(23) => Action::Search,
            _ if self.budget == 0 => Action::Wait,
            _ => {
                self.budget -= 1;
                Action::Retry
            }
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Worker { budget: 30_000 })
}
