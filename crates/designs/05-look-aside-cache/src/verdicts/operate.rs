//! Step `operate`: the scenarios that test a learner's policy.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::invariants::first_violation;
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{Measured, SUCCESS_RATE};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

pub(crate) const STEADY_STATE: &str = "emptied=0 run_lasts=40";

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system: system_with(knobs) },
        misconceptions: misconceptions::OPERATE,
        select: |policy| policy,
    }
}

/// Normal operation, with a miss rate of 1–2%.
pub fn steady_state() -> Scenario {
    scenario("ordinary", "in steady state", STEADY_STATE)
}

/// Each of the ten hottest keys changes twice a second on average, at random times.
pub fn hot_keys_change() -> Scenario {
    let mut scenario = scenario(
        "changes",
        "while the hot keys were changing",
        "emptied=0 changes=2 run_lasts=40",
    );
    scenario.spec.system.independent_changes = true;
    scenario
}

/// Four of the twenty cache nodes restart cold.
pub fn four_cold_nodes() -> Scenario {
    scenario("emptied", "after four nodes restarted cold", "emptied=4 run_lasts=60")
}

/// All twenty cache nodes restart cold.
pub fn all_nodes_cold() -> Scenario {
    scenario(
        "all_cold",
        "after all twenty nodes restarted cold",
        "emptied=20 run_lasts=60",
    )
}

/// The database returns only errors for 20 s.
pub fn database_outage() -> Scenario {
    scenario(
        "away",
        "in the run with a 20 s database outage",
        "emptied=0 away=20 run_lasts=60",
    )
}

/// All twenty cache nodes restart cold, and the database returns only errors for the first second.
pub fn combined_faults() -> Scenario {
    scenario(
        "combined",
        "after a cold restart and a brief outage",
        "emptied=20 away=1 run_lasts=30",
    )
}

/// Made-up cold restarts, and database outages that last up to a day.
pub fn day_long_outage() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "in made-up incidents", first_violation)
}

/// Measures the claim: the success rate after a full cold restart, with a database at 40% of its usual capacity.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario(
        "small_database",
        "with a cold cache and a smaller database",
        "emptied=20 slots=4 run_lasts=60",
    )
    .run(answer)
    .measure(&SUCCESS_RATE)
}
