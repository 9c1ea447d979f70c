//! Another way: retries during only one minute in three, so a struggling provider gets fewer calls
//! and shoppers wait longer.
//!
//! A long enough pause between the decision and the retry can still charge twice, so reconcile too.

use designs::payments::{Action, Answer, Payment, Policy, SearchResult, hours};

pub struct Worker {}

impl Policy for Worker {
    fn decide(&mut self, payment: &Payment) -> Action {
        if payment.search == SearchResult::Found {
            return Action::MarkPaid;
        }
        if payment.reordered && payment.timeouts == 0 {
            return Action::Cancel;
        }
        // Turns are at most 45 s apart, so at least one falls in that minute.
        if payment.search == SearchResult::NotSearched && payment.age.as_secs() % 180.0 >= 60.0 {
            return Action::Wait;
        }
        if payment.age >= hours(23) && payment.search == SearchResult::NotSearched {
            return Action::Search;
        }
        Action::Retry
    }
}

pub fn answer() -> Answer {
    Box::new(Worker {})
}
