//! Believes: a policy that never queries the database can do no harm.
//! Seen in: caches that are filled only by a nightly job.
//! Rejected by: serves_an_ordinary_day
//! Must hear: how does a value get into the cache?

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, _seen: &Observation) -> OnMiss {
        OnMiss::Reject
    }

    fn on_error(&mut self, _seen: &Observation) -> OnError {
        OnError::ServeStale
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
