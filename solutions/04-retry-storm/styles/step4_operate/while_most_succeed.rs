//! Another way: no fixed budget, but retries are allowed only while successes outnumber failures.

use designs::retry_storm::{Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, _: &Observation) -> Gate {
        Gate::Send
    }

    fn on_success(&mut self, _: &Observation) {}

    fn on_failure(&mut self, seen: &Observation) -> Next {
        let counts = seen.process;
        let calm = counts.failures <= 2 || counts.failures < counts.successes;
        if seen.tries < 3 && calm {
            return Next::Retry(ms(100).scale(seen.random));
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
            Expect::PeakAmplification(1.2, 2.3),
            Expect::SuccessRateWithErrors(percent(90), percent(100)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
