//! Outside the catalogue: a correct policy, with two predictions for the same metric.
//! Rejected by: the_claim_holds

use designs::retry_storm::{
    Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, _: &Observation) -> Gate {
        Gate::Send
    }

    fn on_success(&mut self, _: &Observation) {}

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries < 3 && seen.process.retries < 1 + seen.process.first_tries / 10 {
            return Next::Retry(ms(50));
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
            Expect::RecoveryTime(secs(50), secs(95)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
