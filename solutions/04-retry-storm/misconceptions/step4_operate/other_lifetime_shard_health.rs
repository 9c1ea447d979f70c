//! Outside the catalogue: retries a shard only if most of its attempts have succeeded since the process started.
//! Rejected by: handles_late_and_long_faults
//! Must say: hid none of shard 0's lost attempts

use designs::retry_storm::{Answer, Next, Observation, Policy, ms};

#[derive(Default)]
pub struct Retrier {
    successes: [u64; 10],
    failures: [u64; 10],
}

impl Policy for Retrier {
    fn on_success(&mut self, seen: &Observation) {
        self.successes[seen.shard as usize] += 1;
    }

    fn on_failure(&mut self, seen: &Observation) -> Next {
        let shard = seen.shard as usize;
        self.failures[shard] += 1;
        let is_healthy = self.failures[shard] <= self.successes[shard] + 5;
        if is_healthy && seen.tries < 3 && seen.process.retries <= seen.process.first_tries / 10 {
            return Next::Retry(ms(100));
        }
        Next::GiveUp
    }
}

pub fn answer() -> Answer {
    Box::new(Retrier::default())
}
