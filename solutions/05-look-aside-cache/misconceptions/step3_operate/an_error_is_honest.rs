//! Believes: an error is better than a stale response.
//! Seen in: caches that drop an entry as soon as its TTL expires.
//! Rejected by: does_without_the_database
//! Must hear: on which of your pages is yesterday's value worse than an error?

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked < secs(1) {
            return OnMiss::Wait;
        }
        if seen.queries < 50 {
            OnMiss::Fetch
        } else {
            OnMiss::Reject
        }
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        OnError::GiveUp
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::DatabaseConcurrency,
        expects: [
            Expect::LatencyP99(ms(60), ms(110)),
            Expect::ColdStartSuccessRate(percent(70), percent(80)),
        ],
        reverses_when: (Quantity::ColdNodes, 3.5),
    }
}

pub fn answer() -> Answer {
    Box::new(Reader::default())
}
