//! Another way: FIFO while the queue is short, and LIFO while it is long (adaptive LIFO).

use designs::backlogged_pipeline::{
    Answer, Claim, Expect, Limit, Next, Observation, Policy, Quantity, mins, percent, secs,
};

#[derive(Default)]
pub struct Dispatcher {}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        let next = if seen.waiting > 300 { seen.newest } else { seen.oldest };
        let useful = next.age + secs(10) < next.useful_until;
        match (seen.waiting > 300, useful) {
            (true, true) => Next::Newest,
            (true, false) => Next::DiscardNewest,
            (false, true) => Next::Oldest,
            (false, false) => Next::DiscardOldest,
        }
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
