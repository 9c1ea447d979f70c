//! Believes: any message that has waited a long time can be discarded.
//! Seen in: advice to purge the queue after an outage.
//! Rejected by: catches_up_after_half_an_hour
//! Must hear: which of the old messages are customers still waiting for?

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.newest.age > mins(10) {
            return Next::DiscardNewest;
        }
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
