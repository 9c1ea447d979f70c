//! Private items that the tests in `crates/designs/tests` need.

use crate::model::system::System;

pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Decision;
pub use crate::verdicts::orders::describe;
pub use crate::verdicts::trial::example::moments::summarise;

/// The system for lab settings such as `usual=80`.
pub fn system_with(settings: &str) -> System {
    crate::lab::system_with(settings)
}

/// The system for one run, with its own utilisation and amount of extra traffic.
pub fn for_seed(system: &System, seed: u64) -> System {
    system.for_seed(seed)
}
