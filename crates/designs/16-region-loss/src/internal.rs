//! Private items that the tests in `crates/designs/tests` need.

use crate::system::System;

pub use crate::orders::describe;
pub use crate::sampling::sample;
pub use crate::system::journal::Decision;
pub use crate::trial::example::moments::summarise;

/// The system for lab settings such as `usual=80`.
pub fn system_with(settings: &str) -> System {
    crate::lab::system_with(settings)
}

/// The system for one run, with its own utilisation and amount of extra traffic.
pub fn for_seed(system: &System, seed: u64) -> System {
    system.for_seed(seed)
}
