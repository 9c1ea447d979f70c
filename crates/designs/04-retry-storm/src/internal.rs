//! Private items that the tests in `crates/designs/tests` and the book need.

use crate::lab;
use crate::lab::knobs::KNOBS;
use crate::model::system::{Slowdown, System};
use sim::Time;

pub use crate::lab::recording::record;
pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::process::{amplification_in_burst, is_overloaded_after_slowdown};
pub use crate::verdicts::variation::Variation;

/// The system for lab settings such as `failing=20`.
pub fn lab_system(settings: &str) -> System {
    lab::system(&KNOBS.parse(settings))
}

/// The system for lab settings, measured over a period in seconds that ends with the run.
pub fn system_with(settings: &str, period: (u64, u64)) -> System {
    lab::system_with(settings, period)
}

/// When work that starts now completes, given a fault.
pub fn completion_time(fault: &Slowdown, now: Time, work: Time) -> Time {
    fault.completion_time(now, work)
}
