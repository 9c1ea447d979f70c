//! A model of the AWS SDK for Rust's `standard` retry mode, with the defaults from behaviour version 2026-11-10.
//! We set `operation_attempt_timeout` to 1 s; by default there is none. An error is an HTTP 500, which costs the
//! same as a timeout. Throttling errors have their own cost and backoff, which are not modelled.

use designs::retry_storm::{Answer, Next, Observation, Policy, ms};

const MAX_ATTEMPTS: u32 = 3;
const NON_THROTTLING_INITIAL_BACKOFF_MS: f64 = 50.0;
const MAX_BACKOFF_MS: f64 = 20000.0;
const CAPACITY: u32 = 500;
const TIMEOUT_RETRY_COST: u32 = 14;

pub struct Client {
    tokens: u32,
    /// The client remembers only its latest charge, and the next success refunds it, whichever request that is.
    refundable: bool,
}

impl Policy for Client {
    fn on_success(&mut self, _: &Observation) {
        if self.refundable {
            self.tokens += TIMEOUT_RETRY_COST;
        } else if self.tokens < CAPACITY {
            self.tokens += 1;
        }
        self.refundable = false;
    }

    fn on_failure(&mut self, seen: &Observation) -> Next {
        if seen.tries >= MAX_ATTEMPTS || self.tokens < TIMEOUT_RETRY_COST {
            return Next::GiveUp;
        }
        self.tokens -= TIMEOUT_RETRY_COST;
        self.refundable = true;
        let backoff = NON_THROTTLING_INITIAL_BACKOFF_MS * 2.0_f64.powi(seen.tries as i32 - 1);
        Next::Retry(ms(1).scale(backoff.min(MAX_BACKOFF_MS) * seen.random))
    }
}

pub fn answer() -> Answer {
    Box::new(Client { tokens: CAPACITY, refundable: false })
}
