//! Another way: a separate circuit breaker for each shard.

use designs::retry_storm::{Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, seen: &Observation) -> Gate {
        if seen.this_shard.failures >= 5 && seen.this_shard.failures > seen.this_shard.successes {
            return Gate::Reject;
        }
        Gate::Send
    }

    fn on_success(&mut self, _: &Observation) {}

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries < 3 {
            return Next::Retry(ms(100));
        }
        Next::GiveUp
    }
}

pub fn answer() -> Answer {
    Box::new(Retrier::default())
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Timeout,
        expects: [
            Expect::PeakAmplification(1.3, 2.5),
            Expect::SuccessRateWithErrors(percent(90), percent(100)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
