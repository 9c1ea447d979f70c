//! Private items that the tests in `crates/designs/tests` need.

use crate::knobs::KNOBS;
use crate::parameters;
use crate::system::System;

pub use crate::recording::record;
pub use crate::sampling::sample;
pub use crate::system::journal::Entry;

/// The system for lab settings such as `outage=0`.
pub fn lab_system(settings: &str) -> System {
    parameters::system(&KNOBS.parse(settings))
}
