//! Believes: if some requests fail, all the others would fail too.
//! Seen in: circuit breakers that cover a whole dependency and open at a 10% failure rate.
//! Rejected by: does_no_harm_when_one_shard_is_dead
//! Must hear: above what failure rate are users better off if you send nothing?

use designs::retry_storm::{
    Answer, Claim, Expect, Gate, Limit, Next, Observation, Policy, Quantity, ms, percent, secs,
};

#[derive(Default)]
pub struct Retrier {}

impl Policy for Retrier {
    fn may_send(&mut self, seen: &Observation) -> Gate {
        let all = seen.process.successes + seen.process.failures;
        if all >= 20 && seen.process.failures * 10 > all {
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
        binding: Limit::Capacity,
        expects: [
            Expect::RecoveryTime(secs(52), secs(100)),
            Expect::SuccessRateWithErrors(percent(83), percent(92)),
        ],
        reverses_when: (Quantity::RequestsPerSecond, 125.0),
    }
}
