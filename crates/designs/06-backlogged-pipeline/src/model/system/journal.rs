//! What the system records, for the example of a failure.

use super::Message;
use crate::model::policy::{Next, Observation};

/// Something that happened to one message.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub(crate) message: Message,
    pub(crate) step: Step,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Step {
    /// The message joined the queue, behind this many others.
    Enqueued {
        behind: usize,
    },
    /// The policy chose to send or discard the message.
    Chosen(Observation, Next),
    Delivered,
}

impl Step {
    pub(crate) fn is_discard(self) -> bool {
        matches!(self, Step::Chosen(_, Next::DiscardOldest | Next::DiscardNewest))
    }
}
