//! Believes: old messages do no harm as long as new messages go first.
//! Seen in: a proposal to switch to LIFO with no other change (ChainSafe/lodestar, issue 2422, April 2021).
//! Rejected by: catches_up_after_half_an_hour
//! Must hear: what do the workers send when no new message is waiting, and which messages needed that capacity?

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, _seen: &Observation) -> Next {
        Next::Newest
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::ProcessingTime,
        expects: [
            Expect::OnTime(percent(63), percent(73)),
            Expect::LongestInvoice(mins(50), mins(90)),
        ],
        reverses_when: (Quantity::OutageMinutes, 12.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
