//! The policy interface: choosing the message that a free worker takes next.

use sim::Time;

/// A message in the queue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Waiting {
    /// The time since the message was enqueued.
    pub age: Time,
    /// The message's TTL: the age at which it expires.
    pub useful_until: Time,
}

/// What a policy sees when a worker is free.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// The oldest message in the queue.
    pub oldest: Waiting,
    /// The newest message in the queue.
    pub newest: Waiting,
    /// The queue length.
    pub waiting: u32,
}

/// What to do next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// The worker sends the oldest message (FIFO).
    Oldest,
    /// The worker sends the newest message (LIFO).
    Newest,
    /// The oldest message is discarded, and the policy is called again.
    DiscardOldest,
    /// The newest message is discarded, and the policy is called again.
    DiscardNewest,
}

/// A learner's policy.
pub type Answer = Box<dyn Policy>;

/// Chooses the next message.
pub trait Policy {
    /// Called when a worker is free and at least one message is waiting.
    fn next(&mut self, observation: &Observation) -> Next;
}

impl Policy for Answer {
    fn next(&mut self, observation: &Observation) -> Next {
        (**self).next(observation)
    }
}
