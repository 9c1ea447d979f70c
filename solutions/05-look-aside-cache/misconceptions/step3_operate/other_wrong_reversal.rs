//! Outside the catalogue: claims that the decision reverses at a single cold node.
//! Rejected by: the_claim_holds

use designs::look_aside_cache::{
    Answer, Claim, Expect, Limit, Observation, OnError, OnMiss, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Reader {}

impl Policy for Reader {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked < secs(1) {
            return if seen.has_copy {
                OnMiss::ServeStale
            } else {
                OnMiss::Wait
            };
        }
        if seen.queries < 50 {
            return OnMiss::Fetch;
        }
        OnMiss::ServeStale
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
        reverses_when: (Quantity::ColdNodes, 1.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Reader::default())
}
