//! Believes: while there is a copy, nobody has to fetch a new one.
//! Seen in: stale-while-revalidate without anybody who revalidates.
//! Rejected by: serves_an_ordinary_day
//! Must hear: who fetches the new copy, if each user is content with the old one?

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, OnError, OnMiss, Policy, Quantity, Seen, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Seen) -> OnMiss {
        if seen.has_copy {
            return OnMiss::Old;
        }
        if seen.queries < 50 {
            OnMiss::Fetch
        } else {
            OnMiss::Refuse
        }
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
