//! Believes: a limit is for those who can do with an old copy, and whoever has none may always ask.
//! Seen in: no public source that we know of.
//! Rejected by: fills_empty_nodes
//! Must hear: how many of the users of an empty node have an old copy?

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, OnError, OnMiss, Policy, Quantity, Seen, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Seen) -> OnMiss {
        if seen.asked < secs(1) {
            return if seen.has_copy { OnMiss::Old } else { OnMiss::Wait };
        }
        if seen.has_copy && seen.queries >= 300 {
            return OnMiss::Old;
        }
        OnMiss::Fetch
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
