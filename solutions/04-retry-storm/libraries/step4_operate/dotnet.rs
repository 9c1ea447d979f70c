//! A model of .NET's standard resilience handler, with its defaults: Polly's retries around its circuit breaker.
//! We set `AttemptTimeout.Timeout` to 1 s; the default is 10 s. All shards share one breaker.
//! The 30 s total timeout and the limit of 1,000 concurrent requests are not modelled.

use designs::retry_storm::{Answer, Gate, Next, Observation, Policy, ms};

const MAX_RETRY_ATTEMPTS: u32 = 3;
const DELAY_MS: f64 = 2000.0;
const FAILURE_RATIO: f64 = 0.1;
const MINIMUM_THROUGHPUT: u32 = 100;
const SAMPLING_DURATION_S: f64 = 30.0;
const BREAK_DURATION_S: f64 = 5.0;

#[derive(Clone, Copy, PartialEq)]
enum Circuit {
    Closed,
    Open,
    HalfOpen,
}

/// The attempts that ended in one tenth of the sampling duration.
struct Window {
    started: f64,
    attempts: u32,
    failures: u32,
}

pub struct Handler {
    circuit: Circuit,
    blocked_until: f64,
    /// Newest first.
    windows: Vec<Window>,
}

impl Handler {
    fn record(&mut self, now: f64, failures: u32) {
        if self.windows.is_empty() || now - self.windows[0].started >= SAMPLING_DURATION_S / 10.0 {
            self.windows.retain(|w| now - w.started < SAMPLING_DURATION_S);
            self.windows
                .insert(0, Window { started: now, attempts: 0, failures: 0 });
        }
        self.windows[0].attempts += 1;
        self.windows[0].failures += failures;
    }

    fn should_break(&self, now: f64) -> bool {
        let (mut attempts, mut failures) = (0, 0);
        for window in &self.windows {
            if now - window.started < SAMPLING_DURATION_S {
                attempts += window.attempts;
                failures += window.failures;
            }
        }
        attempts >= MINIMUM_THROUGHPUT && failures as f64 / attempts as f64 >= FAILURE_RATIO
    }
}

/// The total backoff up to a jittered retry number, in units of `Delay`: 2^retry × tanh(√(4 × retry)) ÷ 1.4.
fn total_backoff(retry: f64) -> f64 {
    let tanh = 1.0 - 2.0 / ((4.0 * retry.sqrt()).exp() + 1.0);
    2.0_f64.powf(retry) * tanh / 1.4
}

impl Policy for Handler {
    /// An open breaker rejects first attempts as well as retries, and a rejection is not retried.
    fn may_send(&mut self, seen: &Observation) -> Gate {
        if self.circuit == Circuit::Closed {
            return Gate::Send;
        }
        if self.circuit == Circuit::Open && seen.now.as_secs() >= self.blocked_until {
            self.circuit = Circuit::HalfOpen;
            return Gate::Send;
        }
        Gate::Reject
    }

    fn on_success(&mut self, seen: &Observation) {
        self.record(seen.now.as_secs(), 0);
        if self.circuit == Circuit::HalfOpen {
            self.circuit = Circuit::Closed;
            self.windows.clear();
        }
    }

    fn on_failure(&mut self, seen: &Observation) -> Next {
        let now = seen.now.as_secs();
        self.record(now, 1);
        if self.circuit == Circuit::HalfOpen || (self.circuit == Circuit::Closed && self.should_break(now)) {
            self.circuit = Circuit::Open;
            self.blocked_until = now + BREAK_DURATION_S;
        }
        if seen.tries > MAX_RETRY_ATTEMPTS {
            return Next::GiveUp;
        }
        // Polly remembers the request's previous jitter. A policy has no per-request state, so it draws that again.
        let retries = (seen.tries - 1) as f64;
        let previous = (retries - 1.0 + (seen.random * 1000.0).fract()).max(0.0);
        Next::Retry(ms(1).scale(DELAY_MS * (total_backoff(retries + seen.random) - total_backoff(previous))))
    }
}

pub fn answer() -> Answer {
    Box::new(Handler { circuit: Circuit::Closed, blocked_until: 0.0, windows: Vec::new() })
}
