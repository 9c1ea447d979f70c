//! Believes: who does not find a value is the only one who looks for it.
//! Seen in: most get-or-fetch code; jaredwray/cacheable, issue 977, 13 January 2025.
//! Rejected by: asks_once_for_what_many_want
//! Must hear: how many users ask for the most popular value while one query for it is under way?

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, OnError, OnMiss, Policy, Quantity, Seen, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Seen) -> OnMiss {
        if seen.queries < 50 { OnMiss::Fetch } else { OnMiss::Old }
    }

    fn on_error(&mut self, _seen: &Seen) -> OnError {
        OnError::Old
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Slots,
        expects: [
            Expect::UsersP99(ms(60), ms(110)),
            Expect::ServedFromNothing(percent(70), percent(80)),
        ],
        reverses_when: (Quantity::EmptiedNodes, 3.5),
    }
}

pub fn answer() -> Answer {
    Box::new(Reader::default())
}
