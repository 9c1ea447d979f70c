//! Step 3 · operate: choose which message a free worker sends next.
//!
//! Messages arrive at 5 per second, and the workers can send 6 per second. Sending one takes 0.5 s
//! to 1.5 s. 80% are notifications, which expire after 10 minutes. The rest are invoices, which
//! expire after a day. The starter is the policy in production today. Run it to see what goes
//! wrong, then fix it.
//!
//! Your policy faces one fault at a time: a 30-minute worker outage, an hour's traffic spike, or a
//! 15-minute outage in which customers retry late notifications. In each, it must:
//!
//! - deliver most notifications *on time*, before they expire;
//! - send nearly all invoices within 2 hours;
//! - waste little work on messages that arrive too late;
//! - rarely discard a notification *early*, with 5 minutes or more left.
//!
//! Even when faults combine, it must never discard an invoice that has more than a minute left.
//! Faults recur: the longest test has six outages in a row.

use designs::backlogged_pipeline::{Answer, Next, Observation, Policy, mins, secs};

/// State kept between calls, if you need any. Numeric fields start at 0.
#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    /// Called whenever a worker is free and a message is waiting. `Oldest` or `Newest` sends that
    /// message. `DiscardOldest` or `DiscardNewest` drops it, which takes no time, and `next` is
    /// called again.
    ///
    /// `seen.waiting` is the queue's length. `seen.oldest` and `seen.newest` are the messages at
    /// its two ends. Each has an `age` and a `useful_until` (its TTL: the age at which it expires).
    /// Both are times, like `secs(30)` or `mins(2)`.
    fn next(&mut self, seen: &Observation) -> Next {
        Next::Oldest
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
