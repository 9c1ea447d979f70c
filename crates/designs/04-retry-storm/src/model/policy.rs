//! The retry policy interface: the trait, its inputs and its return values.

use sim::Time;

/// How an attempt failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Failure {
    /// Nothing has failed yet, because this is the first attempt.
    #[default]
    None,
    /// There was no response within the timeout. The attempt may be queued, in progress or lost.
    TimedOut,
    /// The attempt was rejected because the queue was full. No work was done.
    Refused,
    /// The shard returned an error. No work was done.
    Failed,
}

/// Whether to send an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gate {
    /// Send the attempt.
    Send,
    /// Fail the request immediately, without sending the attempt.
    Reject,
}

/// What to do after an attempt fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Retry after this delay, which is capped at 30 s. `Retry(ms(0))` retries immediately. A request gets at most 10
    /// attempts.
    Retry(Time),
    /// Return an error to the user.
    GiveUp,
}

/// One process's counters for the last 10 s.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// First attempts sent.
    pub first_tries: u32,
    /// Retries that the policy asked for.
    pub retries: u32,
    /// Attempts that got a response within the timeout.
    pub successes: u32,
    /// Attempts that failed, for any reason.
    pub failures: u32,
}

/// The input to a policy. It contains only what the policy's own process can observe.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Observation {
    /// The number of attempts made for this request so far.
    pub tries: u32,
    /// How the last attempt failed.
    pub failure: Failure,
    /// The time since this request arrived.
    pub waited: Time,
    /// The time since this process started.
    pub now: Time,
    /// The shard that this request needs, numbered from 0.
    pub shard: u32,
    /// A fresh random number between 0 and 1, which you can use for jitter.
    pub random: f64,
    /// This process's counters for the last 10 s, across all shards.
    pub process: Counts,
    /// This process's counters for the last 10 s, for this request's shard only.
    pub this_shard: Counts,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// A retry policy. Each process has its own instance, which handles all of that process's requests.
pub trait Policy {
    /// Called before every attempt, including the first.
    fn may_send(&mut self, observation: &Observation) -> Gate {
        let _ = observation;
        Gate::Send
    }

    /// Called after every attempt that gets a response within the timeout.
    fn on_success(&mut self, observation: &Observation) {
        let _ = observation;
    }

    /// Called after every failed attempt. The counters in `observation` already include that failure.
    fn on_failure(&mut self, observation: &Observation) -> Next;
}
