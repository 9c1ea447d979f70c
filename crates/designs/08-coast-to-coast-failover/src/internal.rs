//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::facts;
use crate::lab::parameters::Parameters;
use crate::model::system::Setup;

pub use crate::lab::sampling::sample;
pub use crate::model::system::journal::Entry;
pub use crate::verdicts::invariants::rules::{CoarseOutcome, coarse_partition};
pub use crate::verdicts::schedule::Schedule;
pub use crate::verdicts::trial::example::last_overlap;

/// The setup that the lab starts with.
pub fn default_setup(seed: u64) -> Setup {
    Parameters::default().setup(seed)
}

/// The setup of one run of a schedule, for lab settings such as `cut=43`.
pub fn scheduled_setup(schedule: Schedule, settings: &str, seed: u64) -> Setup {
    schedule.setup(Parameters::parse(settings), seed)
}

/// The mean number of writes that fail with a flapping link, and its ratio to that of one partition.
pub fn flapping_failures(first_seed: u64) -> (f64, f64) {
    facts::flapping_failures(first_seed)
}

/// How many seconds shorter the freeze timeout must be than the promotion timeout.
pub fn freeze_lead(first_seed: u64) -> f64 {
    facts::freeze_lead(first_seed)
}
