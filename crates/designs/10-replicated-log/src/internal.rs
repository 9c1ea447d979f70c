//! Private items that the tests in `crates/designs/tests` need.

use crate::model::system::System;
use crate::model::system::schedules::{OPTIONS, ScheduledFault};
use crate::verdicts::trial::Log;

pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::cluster::{CoarseOutcome, coarse_outage};
pub use crate::verdicts::trial::example::{avoidable_loss, avoidable_timeout};

/// The system for lab settings such as `schedule=power`.
pub fn system_with(settings: &str) -> System {
    crate::lab::system_with(settings)
}

/// Each of the lab's schedules, with its word on the command line.
pub fn schedules() -> Vec<(&'static str, &'static [ScheduledFault])> {
    OPTIONS
        .iter()
        .map(|option| (option.word, option.value.faults()))
        .collect()
}

/// Whether a log reuses the audit log's settings.
pub fn is_reused(log: &Log) -> bool {
    log.reused
}
