//! Private items that the tests in `crates/designs/tests` need.

use crate::lab::facts;
use crate::lab::parameters::Parameters;
use crate::model::policy::Version;
use crate::model::system::{Merged, Setup, StoreFault};
use crate::model::timeline::{Attack, History};
use crate::model::{rules, workload};
use crate::verdicts::attack;
use crate::verdicts::trial::merging::Probes;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use sim::Time;

pub use crate::model::system::baskets::{IDS_PER_COORDINATOR, change, nth_item};
pub use crate::model::system::journal::{Entry, Merge, Write};
pub use crate::verdicts::invariants::first_violation;
pub use crate::verdicts::trial::example::items::is_cause;
pub use crate::verdicts::trial::variation::Variation;

/// The duration of a partition or a zone outage.
pub const FAULT_DURATION: Time = workload::FAULT_DURATION;

/// The setup for lab settings such as `read=2 write=2`.
pub fn lab_setup(settings: &str) -> Setup {
    Parameters::parse(settings).setup()
}

/// The basket workload with these faults.
pub fn baskets(faults: Vec<StoreFault>) -> Setup {
    workload::baskets(faults)
}

/// Partitions the first zone from the others.
pub fn first_zone_partitioned(lasting: Time) -> StoreFault {
    workload::first_zone_partitioned(lasting)
}

/// One bit for each update that a version descends from, including its own.
pub fn update_ids(version: &Version) -> u128 {
    version.changes
}

/// Describes the responses to probes that could explain a failure.
pub fn hypotheticals(probes: &Probes, has_fault: bool) -> Vec<String> {
    probes.hypotheticals(has_fault)
}

/// A number from the brief.
pub fn given(key: &str) -> f64 {
    facts::given(key)
}

/// The facts about the monthly cost, without computing the others.
pub fn bill() -> [Fact; 3] {
    facts::bill()
}

/// Runs the basket workload with no fault, and with R and W both set to `quorum`.
pub fn run_healthy(quorum: u32, merge: rules::Merge) -> Merged {
    facts::run_healthy(quorum, merge)
}

/// Runs an attack against both stores.
pub fn run_both(attack: &Attack) -> [History; 2] {
    attack::run_both(attack)
}

/// Describes how far the write and the first read's repairs had spread when the second read arrived.
pub fn describe_spread(history: &History, second_read_arrival: Time) -> String {
    attack::describe_spread(history, second_read_arrival)
}

/// The replay of an attack against both stores.
pub fn build_replay(attack: &Attack) -> Replay {
    attack::build_replay(attack)
}
