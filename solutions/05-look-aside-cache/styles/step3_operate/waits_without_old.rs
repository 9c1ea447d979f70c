//! Another way: use a lower limit, wait up to 1.5 s for another request's query, and serve
//! the stale entry only once that query is 300 ms old.

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked < ms(1_500) {
            return if seen.has_copy && seen.asked > ms(300) {
                OnMiss::ServeStale
            } else {
                OnMiss::Wait
            };
        }
        if seen.queries < 30 {
            OnMiss::Fetch
        } else {
            OnMiss::ServeStale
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
