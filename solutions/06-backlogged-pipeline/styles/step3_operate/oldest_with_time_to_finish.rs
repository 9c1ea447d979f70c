//! Another way: FIFO with a safety margin. More notifications are on time, but most wait longer.

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.oldest.age + secs(5) > seen.oldest.useful_until {
            return Next::DiscardOldest;
        }
        Next::Oldest
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::ProcessingTime,
        expects: [
            Expect::OnTime(percent(68), percent(78)),
            Expect::LongestInvoice(mins(20), mins(38)),
        ],
        reverses_when: (Quantity::OutageMinutes, 10.5),
    }
}

pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
