//! Private items that the tests in `crates/designs/tests` need.

use crate::lab;
use crate::lab::knobs::KNOBS;
use crate::model::system::{Incident, System};

pub use crate::lab::comparison::Pair;
pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::handovers::first_violation;
pub use crate::verdicts::replay::replay;
pub use crate::verdicts::trial::example::{History, typical_downtime};

/// The system that the lab starts with.
pub fn default_system() -> System {
    lab::system(&KNOBS.defaults())
}

/// An incident in which nothing happened except that the lease holder skipped some rounds.
pub fn incident_with_skips(skipped: u64) -> Incident {
    let mut incident = Incident::default();
    incident.skipped = skipped;
    incident
}
