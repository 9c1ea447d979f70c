//! Step `operate`: the scenarios that test a learner's runbook.

use crate::FOLDER;
use crate::lab::system_with;
use crate::model::policy::Runbook;
use crate::verdicts::trial::{Measured, PAUSE};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario that tests a runbook.
pub type Scenario = design_kit::trial::Scenario<Runbook, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs, system: system_with(knobs) };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |runbook| runbook }
}

/// 1,000 writes/s, with no fault.
pub fn steady_state() -> Scenario {
    scenario("steady", "in steady state", "fault=none")
}

/// 1,200 writes/s.
pub fn heavy_traffic() -> Scenario {
    scenario("busy", "at 1,200 writes/s", "writes=1200")
}

/// A job writes to the old database's address, and ignores DNS.
pub fn forgotten_worker() -> Scenario {
    scenario("worker", "with a forgotten worker", "fault=worker")
}

/// A transaction stays open for two minutes during the cutover.
pub fn long_transaction() -> Scenario {
    scenario("transaction", "with a long transaction", "fault=transaction")
}

/// Replication applies nothing for two minutes during the cutover.
pub fn replication_stall() -> Scenario {
    scenario("stall", "with a replication stall", "fault=stall")
}

/// Replication applies nothing for 12 s during the cutover.
pub fn brief_stall() -> Scenario {
    scenario("brief-stall", "with a brief stall", "fault=stall fault_lasts=12")
}

/// A rollback is ordered 24 hours after the cutover.
pub fn rollback() -> Scenario {
    scenario("rollback", "when going back after a day", "rollback=1440")
}

/// Likewise, and replication stalls in both directions.
pub fn rollback_with_stall() -> Scenario {
    scenario(
        "rollback-stall",
        "with a stall in each direction",
        "rollback=1440 fault=stall",
    )
}

/// Faults that end just before the runbook's timeout, and connections that are replaced during a pause.
pub fn unlucky_timings() -> Invariants<Runbook> {
    Invariants::new(FOLDER, "with unlucky timing", invariants::first_violation)
}

/// Measures the claim: the total pause when a transaction stays open for 15 minutes.
#[track_caller]
pub fn claim(answer: fn() -> Runbook) -> ClaimMeasurement {
    scenario(
        "batch",
        "with a 15-minute transaction",
        "fault=transaction fault_lasts=900",
    )
    .run(answer)
    .measure(&PAUSE)
}
