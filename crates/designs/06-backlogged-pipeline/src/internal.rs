//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::knobs::KNOBS;
use crate::lab::parameters;
use crate::model::system::System;

pub use crate::lab::recording::record;
pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;

/// The system for lab settings such as `outage=0`.
pub fn lab_system(settings: &str) -> System {
    parameters::system(&KNOBS.parse(settings))
}
