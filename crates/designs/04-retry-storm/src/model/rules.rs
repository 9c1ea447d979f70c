//! The built-in policies, used by the lab and as baselines for answers, and the settings for one service.

use crate::model::policy::{Answer, Gate, Next, Observation, Policy};
use crate::model::system::System;
use judge::Percent;
use sim::{Time, ms, secs};

/// Makes one attempt per request.
#[derive(Clone, Copy, Debug, Default)]
pub struct NeverRetry;

impl Policy for NeverRetry {
    fn on_failure(&mut self, _: &Observation) -> Next {
        Next::GiveUp
    }
}

/// Retries up to a maximum number of attempts, immediately or with exponential backoff, within a retry budget.
#[derive(Clone, Copy, Debug)]
pub struct RetryUpTo {
    /// The maximum number of attempts per request, including the first.
    pub max_attempts: u32,
    /// The maximum backoff before the first retry; zero retries immediately. Each delay is random between zero and the
    /// maximum, which doubles with every attempt.
    pub initial_backoff: Time,
    /// The retries allowed in any 10 s: this percentage of first attempts, rounded up, plus one. 100% or more means no
    /// budget.
    pub budget: Percent,
}

impl RetryUpTo {
    /// Retries immediately, up to `max_attempts` attempts per request, with no budget.
    pub const fn without_backoff(max_attempts: u32) -> RetryUpTo {
        RetryUpTo { max_attempts, initial_backoff: Time::ZERO, budget: Percent(100.0) }
    }

    /// With a budget, a process may retry while its retries in the last 10 s are fewer than this.
    fn allowance(&self, first_tries: u32) -> f64 {
        // The extra retry ensures that a process with little traffic can still retry.
        1.0 + f64::from(first_tries) * self.budget.fraction()
    }
}

/// The cap on exponential backoff.
pub const BACKOFF_CAP: Time = ms(20_000);

impl Policy for RetryUpTo {
    fn on_failure(&mut self, observation: &Observation) -> Next {
        if observation.tries >= self.max_attempts {
            return Next::GiveUp;
        }
        let allowed = self.allowance(observation.process.first_tries);
        if self.budget.0 < 100.0 && f64::from(observation.process.retries) >= allowed {
            return Next::GiveUp;
        }
        let limit = (self.initial_backoff * (1 << (observation.tries - 1).min(20))).min(BACKOFF_CAP);
        Next::Retry(limit.scale(observation.random))
    }
}

/// When a [`Breaker`] opens.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Opens {
    /// At this many failures in the last 10 s.
    AtFailures(u32),
    /// When this percentage of the attempts in the last 10 s failed, provided that there were at least 20 attempts.
    AtShare(Percent),
}

/// A circuit breaker that retries immediately, up to a maximum number of attempts, and rejects all calls while open.
#[derive(Clone, Copy, Debug)]
pub struct Breaker {
    /// The maximum number of attempts per request, including the first.
    pub max_attempts: u32,
    /// The condition for opening. The breaker closes as soon as the condition is no longer true.
    pub opens: Opens,
}

impl Policy for Breaker {
    fn may_send(&mut self, observation: &Observation) -> Gate {
        let (failures, successes) = (observation.process.failures, observation.process.successes);
        let open = match self.opens {
            Opens::AtFailures(limit) => failures >= limit,
            Opens::AtShare(share) => {
                failures + successes >= 20 && f64::from(failures) >= f64::from(failures + successes) * share.fraction()
            }
        };
        if open { Gate::Reject } else { Gate::Send }
    }

    fn on_failure(&mut self, observation: &Observation) -> Next {
        if observation.tries < self.max_attempts {
            Next::Retry(Time::ZERO)
        } else {
            Next::GiveUp
        }
    }
}

/// A circuit breaker in front of a retry budget.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BudgetAndBreaker {
    /// Decides whether to retry.
    pub(crate) budget: RetryUpTo,
    /// Decides whether to send an attempt.
    pub(crate) breaker: Breaker,
}

impl Policy for BudgetAndBreaker {
    fn may_send(&mut self, observation: &Observation) -> Gate {
        self.breaker.may_send(observation)
    }

    fn on_failure(&mut self, observation: &Observation) -> Next {
        self.budget.on_failure(observation)
    }
}

/// The settings for one service. The queue belongs to the dependency, and the other settings to its callers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Settings {
    /// How many attempts can wait at the dependency. Further attempts are rejected immediately. [`UNBOUNDED`] means no
    /// limit.
    pub queue: usize,
    /// The timeout: how long a process waits for each attempt.
    pub time_out: Time,
    /// The maximum number of attempts per request, including the first. Retries are sent immediately.
    pub tries: u32,
    /// The retry budget. In any 10 s, a process may retry this percentage of its first attempts, rounded up, plus one.
    /// 100% or more means no budget.
    pub retry_limit: Percent,
    /// How many times the layer above calls a process for the same request before giving up. That layer has no retry
    /// budget.
    pub calls: u32,
}

/// The size of an unbounded queue.
pub const UNBOUNDED: usize = usize::MAX;

impl Settings {
    /// Applies these settings to a system.
    pub(crate) fn apply_to(&self, system: System) -> System {
        System {
            queue: self.queue,
            timeout: self.time_out.clamp(ms(1), secs(600)),
            calls: self.calls.clamp(1, 10),
            ..system
        }
    }

    /// The retry policy that these settings describe.
    pub(crate) fn policy(&self) -> Answer {
        Box::new(RetryUpTo { max_attempts: self.tries.max(1), initial_backoff: Time::ZERO, budget: self.retry_limit })
    }
}
