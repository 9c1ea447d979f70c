//! Step 3 · operate: check whether a message has expired before sending it.

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

/// This policy needs no state.
#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        // Sending takes about 1 s, so discard any message that could expire before it arrives.
        if seen.newest.age + secs(5) > seen.newest.useful_until {
            return Next::DiscardNewest;
        }
        // New messages are sent immediately. Invoices from the outage use the spare capacity.
        Next::Newest
    }
}

/// The reasoning behind the policy.
pub fn claim() -> Claim {
    Claim {
        // Only the headroom drains the backlog, and 10% faster workers increase the
        // headroom by more than 50%.
        binding: Limit::ProcessingTime,
        expects: [
            // The notifications enqueued during the outage are lost, but hardly any others are.
            Expect::OnTime(percent(63), percent(73)),
            Expect::LongestInvoice(mins(50), mins(90)),
        ],
        // Plain FIFO loses no notifications as long as the queueing delay stays below their TTL.
        reverses_when: (Quantity::OutageMinutes, 12.0),
    }
}

/// Creates a new instance of the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
