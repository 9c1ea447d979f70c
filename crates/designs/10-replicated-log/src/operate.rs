//! Step `operate`: the fault schedules that a learner's policy is tested under, and its claim.

use crate::claims::{self, Claim};
use crate::policy::{Answer, Election, Settings};
use crate::trial::{Log, Measured, scenario_spec};
use crate::{FOLDER, misconceptions};
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

#[doc(hidden)]
pub use {
    staggered_crashes as they_go_one_by_one, the_last_broker_is_destroyed as the_last_one_burns,
    the_last_broker_loses_power as the_last_one_loses_power,
};

/// A scenario in which a policy is tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(knobs: &'static str, description: &'static str) -> Scenario {
    Scenario {
        spec: scenario_spec(knobs, description),
        misconceptions: misconceptions::OPERATE,
        select: Log::ruled,
    }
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

/// All three brokers lose power, and come back within 4 s of each other.
pub fn all_lose_power() -> Scenario {
    scenario("schedule=power", "when all brokers lose power")
}

/// Checks the claim about a learner's policy.
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, claims::RUNS, TestId::of(Location::caller()), move || {
        let alternative = Settings { min_in_sync: 1, election: Election::Unclean, ..Settings::RECOMMENDED };
        claims::check(
            &claim(),
            &|| Log::ruled(answer()),
            claims::LATENCY_AFTER_LEADER_CRASH,
            alternative,
        )
    })
    .lab_shows(design_kit::claim::LAB_USES_BUILT_IN_POLICIES)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::LAB;
    use crate::system::Fate;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use figures::number;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { min_in_sync: 1, ..Settings::RECOMMENDED };
        let scenarios = [
            the_leader_crashes(),
            the_last_broker_is_destroyed(),
            staggered_crashes(),
            the_last_broker_loses_power(),
            all_lose_power(),
        ];
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &|| Log::ruled(Box::new(settings))) {
            let measured = Measured::run(&scenario.system, &|| Log::set(settings), REPLAY_SEED);
            let lost = measured.totals.each(Fate::Lost);
            assert_eq!(replay.table.rows[1][..2], ["lost".into(), number(lost, 0, "")]);
        }
    }
}
