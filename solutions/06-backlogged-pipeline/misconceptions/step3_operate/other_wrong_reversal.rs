//! Outside the catalogue: claims that plain FIFO loses only when the outage lasts nearly an hour.
//! Rejected by: the_claim_holds

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.newest.age + secs(5) > seen.newest.useful_until {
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
        reverses_when: (Quantity::OutageMinutes, 50.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
