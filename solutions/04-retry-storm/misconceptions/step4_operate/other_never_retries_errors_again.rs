//! Outside the catalogue: stops retrying errors in a burst, and doesn't resume when it ends.
//! Rejected by: handles_late_and_long_faults
//! Must say: earlier fault

use designs::retry_storm::{Answer, Failure, Next, Observation, Policy, ms};

#[derive(Default)]
pub struct Retrier {
    is_in_burst: bool,
}

impl Policy for Retrier {
    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.failure == Failure::Failed {
            self.is_in_burst |= seen.process.failures > 20 + seen.process.successes;
            if self.is_in_burst {
                return Next::GiveUp;
            }
        }
        if seen.tries < 3 && seen.process.retries <= seen.process.first_tries / 10 {
            return Next::Retry(ms(100));
        }
        Next::GiveUp
    }
}

pub fn answer() -> Answer {
    Box::new(Retrier::default())
}
