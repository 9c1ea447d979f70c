//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::facts;
use crate::model::system::Fault;
use design_kit::lab::Fact;
use sim::Time;

pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::MAX_FAILING_SHARE;
pub use crate::verdicts::invariants::cluster::share_while_failing;
pub use crate::verdicts::probes::Probes;
pub use crate::verdicts::scenarios::system;
pub use crate::verdicts::trial::example::moments::typical_second;
pub use crate::verdicts::variation::Variation;

/// Whether a fault affects a server at a given time.
pub fn fault_affects(fault: &Fault, server: u32, now: Time) -> bool {
    fault.affects(server, now)
}

/// The facts about the p99 latency with random selection, without computing the others.
pub fn random_p99() -> [Fact; 3] {
    facts::random_p99()
}
