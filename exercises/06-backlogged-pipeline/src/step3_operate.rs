//! Step 3 · operate: write the policy that chooses the next message.
//!
//! # Your task
//!
//! `next` is called whenever a worker is free and a message is waiting. Return one of:
//!
//! - `Next::Oldest`: the worker sends the oldest message (FIFO).
//! - `Next::Newest`: the worker sends the newest message (LIFO).
//! - `Next::DiscardOldest` or `Next::DiscardNewest`: that message is discarded, which takes no
//!   time, and `next` is called again.
//!
//! Sending a message takes between 0.5 s and 1.5 s.
//!
//! # What your policy can see
//!
//! - `seen.waiting`: the number of messages in the queue.
//! - `seen.oldest` and `seen.newest`: the messages at the two ends of the queue. Each has:
//!   - `age`: the time since the message was enqueued.
//!   - `useful_until`: its TTL, the age at which it expires. This is 10 minutes for a notification
//!     and a day for an invoice.
//!
//! # Scenarios to pass
//!
//! A notification is *on time* if it is delivered before it expires, and *discarded early* if it is
//! discarded with 5 minutes or more of its TTL left. Work is *wasted* if the message has expired by
//! the time it is delivered.
//!
//! 1. Steady state:
//!    - at least 99% of notifications are on time
//!    - at least 99% of invoices are sent within 2 hours
//! 2. The workers are down for 30 minutes:
//!    - at least 55% of notifications are on time
//!    - at least 95% of invoices are sent within 2 hours
//!    - at most 2% of notifications are discarded early
//!    - at most 5% of the work is wasted
//! 3. Traffic rises to 1.5× for an hour:
//!    - at least 70% of notifications are on time
//!    - at most 2% of notifications are discarded early
//!    - at most 3% of the work is wasted
//! 4. The workers are down for 15 minutes, and customers retry, so a duplicate is enqueued for
//!    every notification that is not delivered on time:
//!    - at least 50% of notifications are on time
//!    - at most 5% of the work is wasted
//!
//! In scenarios 2 to 4, the percentages of notifications and invoices cover the messages enqueued
//! in the first 90 minutes of the incident.
//!
//! When your policy passes all four, fill in `claim` below.

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

/// Your policy's state, kept between calls. You can add fields, but most policies need none.
#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        todo!("step 3: choose the next message")
    }
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if improved by 10%, would most reduce the time
/// to drain the backlog after a 30-minute outage?
///
/// - `Limit::ProcessingTime`: sending a message takes less time.
/// - `Limit::Ttl`: notifications take longer to expire.
/// - `Limit::Invoices`: fewer of the messages are invoices.
/// - `Limit::Network`: the network latency is lower.
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`, or, for a percentage, at most 10 percentage points above it.
///
/// - `Expect::NotificationP99`: p99 latency of notifications in steady state, in `secs(…)`.
/// - `Expect::OnTime`: notifications on time after a 30-minute outage, in `percent(…)`.
/// - `Expect::LongestInvoice`: the longest invoice wait after a 30-minute outage, in `mins(…)`.
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// policy starts or stops beating the alternative described below. The checker compares the two
/// at 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `Quantity::OutageMinutes`: how long the workers are down.
/// - `Quantity::TtlMinutes`: the notification TTL, with a 30-minute outage.
///
/// The alternative is plain FIFO, which discards nothing. Your policy wins if its percentage of
/// on-time notifications is at least 2 points higher. Otherwise plain FIFO wins, because it is
/// simpler.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::Network,
///     expects: [
///         Expect::NotificationP99(secs(60), secs(90)),
///         Expect::LongestInvoice(mins(200), mins(300)),
///     ],
///     reverses_when: (Quantity::TtlMinutes, 90.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 3: the claim for your policy")
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
