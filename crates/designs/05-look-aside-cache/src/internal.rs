//! Private items that the tests in `crates/designs/tests` need.

use crate::lab;
use crate::lab::knobs::KNOBS;
use crate::model::system::System;

pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::shop::{failure_rate_in_outage, peak_after_cold_restart};
pub use crate::verdicts::invariants::{FLOOD, MAX_FAILURE_RATE};
pub use crate::verdicts::trial::example::Symptom;
pub use crate::verdicts::trial::example::misses::{Log, Miss};

/// The system for lab settings such as `emptied=0`.
pub fn lab_system(settings: &str) -> System {
    lab::system(&KNOBS.parse(settings))
}
