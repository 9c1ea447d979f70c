//! Outside the catalogue: four attempts per request, with a breaker that opens only when almost every attempt fails.
//! Rejected by: comes_back_after_a_stall

use designs::retry_storm::{
    Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, seen: &Observation) -> Gate {
        if seen.process.failures > 100 + seen.process.successes * 19 {
            return Gate::Reject;
        }
        Gate::Send
    }

    fn on_success(&mut self, _: &Observation) {}

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries < 5 {
            return Next::Retry(ms(0));
        }
        Next::GiveUp
    }
}

pub fn answer() -> Answer {
    Box::new(Retrier::default())
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Capacity,
        expects: [
            Expect::RecoveryTime(secs(52), secs(100)),
            Expect::SuccessRateWithErrors(percent(83), percent(92)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
