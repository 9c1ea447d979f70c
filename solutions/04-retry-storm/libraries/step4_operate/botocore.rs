//! A model of the `standard` retry mode in botocore, the core of the AWS SDK for Python, with its defaults.
//! We set `read_timeout` to 1 s; the default is 60 s. An error is an HTTP 500. Throttling errors have their own cost
//! and backoff, which are not modelled.

use designs::retry_storm::{Answer, Next, Observation, Policy, ms};

const TOTAL_MAX_ATTEMPTS: u32 = 3;
// The rest are constants in botocore, not settings.
const NON_THROTTLING_BASE_SCALE_MS: f64 = 50.0;
const MAX_BACKOFF_MS: f64 = 20000.0;
const INITIAL_CAPACITY: u32 = 500;
const RETRY_COST: u32 = 14;
const NO_RETRY_INCREMENT: u32 = 1;

pub struct Client {
    tokens: u32,
}

impl Policy for Client {
    fn on_success(&mut self, seen: &Observation) {
        // Each request remembers its own latest charge, so only a retry that succeeds is refunded.
        let earned = if seen.tries > 1 { RETRY_COST } else { NO_RETRY_INCREMENT };
        self.tokens = INITIAL_CAPACITY.min(self.tokens + earned);
    }

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries >= TOTAL_MAX_ATTEMPTS || self.tokens < RETRY_COST {
            return Next::GiveUp;
        }
        self.tokens -= RETRY_COST;
        let backoff = NON_THROTTLING_BASE_SCALE_MS * 2.0_f64.powi(seen.tries as i32 - 1);
        Next::Retry(ms(1).scale(backoff.min(MAX_BACKOFF_MS) * seen.random))
    }
}

pub fn answer() -> Answer {
    Box::new(Client { tokens: INITIAL_CAPACITY })
}
