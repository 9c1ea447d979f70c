//! Believes: retries are useless when the error rate is high.
//! Seen in: the rule of thumb that retries are for rare errors.
//! Rejected by: helps_while_errors_persist
//! Must hear: when 20% of attempts fail, what does a retry cost the dependency, and how many requests would it save?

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
        if seen.tries < 3 && seen.process.failures * 10 < seen.process.first_tries + 10 {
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
