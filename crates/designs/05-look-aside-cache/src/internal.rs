//! Private items that the tests in `crates/designs/tests` need.

use crate::knobs::KNOBS;
use crate::lab;
use crate::system::System;

pub use crate::sampling::sample;
pub use crate::system::journal::Entry;
pub use crate::trial::example::Symptom;
pub use crate::trial::example::misses::{Log, Miss};

/// The system for lab settings such as `emptied=0`.
pub fn lab_system(settings: &str) -> System {
    lab::system(&KNOBS.parse(settings))
}
