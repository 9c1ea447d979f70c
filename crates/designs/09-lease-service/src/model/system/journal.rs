//! What the nodes record about each incident, for the example of a failure.

use super::Incident;
use super::nodes::FIRST;
use crate::model::policy::{Observation, Request};
use sim::{Id, Time};

/// An entry in the journal.
#[derive(Clone, Debug)]
pub enum Entry {
    /// A step by a worker, or on its behalf.
    Step(Who, Step),
    /// The incident that the preceding steps belong to has ended.
    Ended(Box<Incident>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Who {
    First,
    Second,
}

/// `is_holder` says whether the worker had the newest token at the time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    /// The lock service granted or renewed the lease.
    Leased { token: u64 },
    /// The worker decided whether to run a round.
    Checked {
        observation: Observation,
        goes_on: bool,
        is_holder: bool,
    },
    /// The worker sent a round's order and write.
    Sent { is_holder: bool },
    /// The store decided whether to accept the worker's request.
    Requested {
        request: Request,
        accepted: bool,
        is_holder: bool,
    },
}

#[inline(always)]
pub(super) fn record(at: Time, worker: Id, step: impl FnOnce() -> Step) {
    design_kit::journal::record(at, || {
        Entry::Step(if worker == FIRST { Who::First } else { Who::Second }, step())
    });
}

pub(super) fn record_ending(at: Time, incident: &Incident) {
    design_kit::journal::record(at, || Entry::Ended(Box::new(*incident)));
}
