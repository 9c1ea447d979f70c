//! Believes: if the oldest message has not expired, none of the others have either.
//! Seen in: cleanup jobs that stop at the first entry that has not expired.
//! Rejected by: catches_up_after_half_an_hour
//! Must hear: which messages are queued behind an hour-old invoice, and have they expired?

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
