//! A model of `retryPolicy` and `retryThrottling` in gRPC's C core, which the Python package `grpcio` uses.
//! They have no defaults, so the values are the examples in gRFC A6. We set the call's deadline to 1 s; by default
//! there is none. An error is `UNAVAILABLE`. In the model, a retry can run past the deadline. In gRPC it can't.

use designs::retry_storm::{Answer, Failure, Next, Observation, Policy, ms};

const MAX_ATTEMPTS: u32 = 4;
const INITIAL_BACKOFF_MS: f64 = 100.0;
const MAX_BACKOFF_MS: f64 = 1000.0;
const BACKOFF_MULTIPLIER: f64 = 2.0;
const MAX_TOKENS: f64 = 10.0;
const TOKEN_RATIO: f64 = 0.1;

pub struct Channel {
    /// In thousandths, so that ten successes earn exactly one token.
    tokens: f64,
}

impl Policy for Channel {
    fn on_success(&mut self, _: &Observation) {
        self.tokens = (self.tokens + 1000.0 * TOKEN_RATIO).min(1000.0 * MAX_TOKENS);
    }

    fn on_failure(&mut self, seen: &Observation) -> Next {
        // One deadline covers the whole call, so a timeout is final. It costs no token.
        if seen.failure == Failure::TimedOut {
            return Next::GiveUp;
        }
        // Every retryable error costs a token, whether or not it is retried.
        self.tokens = (self.tokens - 1000.0).max(0.0);
        if self.tokens <= 1000.0 * MAX_TOKENS / 2.0 || seen.tries >= MAX_ATTEMPTS {
            return Next::GiveUp;
        }
        let backoff = INITIAL_BACKOFF_MS * BACKOFF_MULTIPLIER.powi(seen.tries as i32 - 1);
        let delay = ms(1).scale(backoff.min(MAX_BACKOFF_MS) * (0.8 + 0.4 * seen.random));
        if seen.waited + delay >= ms(1000) {
            return Next::GiveUp;
        }
        Next::Retry(delay)
    }
}

pub fn answer() -> Answer {
    Box::new(Channel { tokens: 1000.0 * MAX_TOKENS })
}
