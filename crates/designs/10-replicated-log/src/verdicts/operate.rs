//! Step `operate`: the fault schedules that a learner's policy is tested under, and its claim.

use crate::FOLDER;
use crate::model::policy::Answer;
use crate::model::system::System;
use crate::model::system::schedules::{POWER_CUT_WITH_SLOW_BROKER, STAGGERED_CRASHES_AND_POWER_CUT};
use crate::verdicts::trial::{Log, Measured, TIMED_OUT, custom_spec, scenario_spec};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;
use judge::Report;

/// A scenario in which a policy is tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(knobs: &'static str, description: &'static str) -> Scenario {
    with_spec(scenario_spec(knobs, description))
}

fn with_spec(spec: ScenarioSpec<System>) -> Scenario {
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: Log::with_policy }
}

/// The leader is down for a minute.
pub fn the_leader_crashes() -> Scenario {
    scenario("schedule=leader", "when the leader crashes")
}

/// Both followers crash, and then the leader is destroyed.
pub fn the_last_broker_is_destroyed() -> Scenario {
    scenario("schedule=last-burns", "when the last broker is destroyed")
}

/// The brokers crash one after another, and come back in the same order.
pub fn staggered_crashes() -> Scenario {
    scenario("schedule=one-by-one", "with staggered crashes")
}

/// Both followers crash, and then the leader loses power for 5 s.
pub fn the_last_broker_loses_power() -> Scenario {
    scenario("schedule=last-power", "when the last broker loses power")
}

/// All three brokers lose power, and come back within 4 s of each other, in an order that varies.
pub fn all_lose_power() -> Scenario {
    scenario("schedule=power", "when all brokers lose power")
}

/// The followers crash one after another, and then the leader loses power. The only replica with every acknowledged
/// record is the last to come back.
pub fn staggered_crashes_and_a_power_cut() -> Scenario {
    let description = "when the leader loses power after staggered crashes";
    with_spec(custom_spec(
        "one-by-one-power",
        STAGGERED_CRASHES_AND_POWER_CUT,
        description,
    ))
}

/// Takes the policy through made-up outages that last up to a day, without the simulator. It must keep every
/// acknowledged record that some broker still has, and resume writes after each outage.
#[track_caller]
pub fn repeated_long_outages(answer: fn() -> Answer) -> Report {
    Invariants::new(FOLDER, "in made-up outages", invariants::first_violation).run(answer)
}

/// Takes the policy through a made-up day with one follower down, and then a day with both down.
#[track_caller]
pub fn days_without_followers(answer: fn() -> Answer) -> Report {
    let check = invariants::violation_without_followers;
    Invariants::new(FOLDER, "with followers down for a day", check).run(answer)
}

/// Measures the claim: the records that time out when one broker is slow to come back from a power cut.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let description = "when one broker is slow to come back from a power cut";
    with_spec(custom_spec("slow-power", POWER_CUT_WITH_SLOW_BROKER, description))
        .run(answer)
        .measure(&TIMED_OUT)
}
