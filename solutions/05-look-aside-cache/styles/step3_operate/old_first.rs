//! Another way: serve the stale entry if there is one, unless this request can refresh it.

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        let somebody = seen.asked < secs(1);
        if !somebody && seen.queries < 40 {
            return OnMiss::Fetch;
        }
        match somebody && !seen.has_copy {
            true => OnMiss::Wait,
            false => OnMiss::ServeStale,
        }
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
