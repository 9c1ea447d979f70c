//! The built-in policies.

use crate::model::policy::{Next, Observation, Policy};
use sim::Time;

/// Always takes messages from the same end of the queue.
#[derive(Clone, Copy, Debug)]
pub struct InOrder {
    /// LIFO if true, and FIFO if false.
    pub is_lifo: bool,
    /// A message is discarded if it expires within this time. With `None`, nothing is discarded.
    pub safety_margin: Option<Time>,
}

impl InOrder {
    /// Plain FIFO, which sends every message even if it has expired.
    pub const FIFO: InOrder = InOrder { is_lifo: false, safety_margin: None };
}

impl Policy for InOrder {
    fn next(&mut self, observation: &Observation) -> Next {
        let (message, take, discard) = if self.is_lifo {
            (observation.newest, Next::Newest, Next::DiscardNewest)
        } else {
            (observation.oldest, Next::Oldest, Next::DiscardOldest)
        };
        match self.safety_margin {
            Some(safety_margin) if message.age + safety_margin >= message.useful_until => discard,
            _ => take,
        }
    }
}
