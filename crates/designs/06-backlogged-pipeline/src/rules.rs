//! The built-in policies.

use crate::policy::{Next, Observation, Policy};
use sim::Time;

/// Always takes messages from the same end of the queue.
#[derive(Clone, Copy, Debug)]
pub struct InOrder {
    /// LIFO if true, and FIFO if false.
    pub newest: bool,
    /// The safety margin: a message is discarded if it expires within this time. With `None`, nothing is discarded.
    pub spare: Option<Time>,
}

impl InOrder {
    /// Plain FIFO, which sends every message even if it has expired.
    pub const PLAIN: InOrder = InOrder { newest: false, spare: None };
}

impl Policy for InOrder {
    fn next(&mut self, observation: &Observation) -> Next {
        let (message, take, discard) = if self.newest {
            (observation.newest, Next::Newest, Next::DiscardNewest)
        } else {
            (observation.oldest, Next::Oldest, Next::DiscardOldest)
        };
        match self.spare {
            Some(spare) if message.age + spare >= message.useful_until => discard,
            _ => take,
        }
    }
}
