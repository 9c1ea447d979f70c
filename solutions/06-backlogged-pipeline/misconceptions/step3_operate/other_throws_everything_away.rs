//! Outside the catalogue: discards every message.
//! Rejected by: serves_an_ordinary_day

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, _seen: &Observation) -> Next {
        Next::DiscardOldest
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
