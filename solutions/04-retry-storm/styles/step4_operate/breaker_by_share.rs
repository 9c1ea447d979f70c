//! Another way: no retry budget, but a circuit breaker that opens above a 50% failure rate.

use designs::retry_storm::{Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, seen: &Observation) -> Gate {
        let all = seen.process.successes + seen.process.failures;
        if all >= 20 && seen.process.failures * 2 > all {
            return Gate::Reject;
        }
        Gate::Send
    }

    fn on_success(&mut self, _: &Observation) {}

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries < 3 {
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
        binding: Limit::Timeout,
        expects: [
            Expect::PeakAmplification(1.3, 2.5),
            Expect::SuccessRateWithErrors(percent(90), percent(100)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
