//! Private items that the tests in `crates/designs/tests` need.

use crate::facts;
use crate::system::Fault;
use design_kit::lab::Fact;
use sim::Time;

pub use crate::probes::Probes;
pub use crate::sampling::sample;
pub use crate::scenarios::system;
pub use crate::system::journal::Entry;
pub use crate::trial::example::moments::typical_second;
pub use crate::variation::Variation;

/// Whether a fault affects a server at a given time.
pub fn fault_affects(fault: &Fault, server: u32, now: Time) -> bool {
    fault.affects(server, now)
}

/// The facts about the p99 latency with random selection, without computing the others.
pub fn random_p99() -> [Fact; 3] {
    facts::random_p99()
}
