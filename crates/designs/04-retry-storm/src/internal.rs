//! Private items that the tests in `crates/designs/tests` and the book need.

use crate::knobs::KNOBS;
use crate::lab;
use crate::system::{Slowdown, System};
use sim::Time;

pub use crate::recording::record;
pub use crate::sampling::sample;
pub use crate::system::journal::Entry;
pub use crate::variation::Variation;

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
