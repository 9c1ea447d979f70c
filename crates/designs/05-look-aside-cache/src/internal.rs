//! Private items that the tests in `crates/designs/tests` need. They are not released, and may change at any time.

use crate::knobs::KNOBS;
use crate::lab;
use crate::policy::{OnError, OnMiss};
use crate::system::System;

pub use crate::recording::record;
pub use crate::sampling::sample;
pub use crate::system::journal::Entry;
pub use crate::trial::example::Symptom;
pub use crate::trial::example::misses::{Log, Miss};

/// The system for lab settings such as `emptied=0`.
pub fn lab_system(settings: &str) -> System {
    lab::system(&KNOBS.parse(settings))
}

/// Maps a variant from release 0.3.0 to its current name.
pub fn canonical_on_miss(action: OnMiss) -> OnMiss {
    action.canonical()
}

/// Maps a variant from release 0.3.0 to its current name.
pub fn canonical_on_error(action: OnError) -> OnError {
    action.canonical()
}
