//! Step `operate`: the scenarios that test a learner's policy.

use crate::claims::STEADY_STATE;
use crate::lab::system_with;
use crate::misconceptions;
use crate::policy::Answer;
use crate::trial::Measured;
use design_kit::experiment::ScenarioSpec;

pub use crate::claims::claim_of;
#[doc(hidden)]
pub use crate::claims::{Claim, Expect, Limit, Quantity};
#[doc(hidden)]
pub use {
    database_outage as the_database_is_away, four_cold_nodes as four_nodes_are_emptied,
    hot_keys_change as popular_values_change, steady_state as an_ordinary_day,
};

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

/// The ten hottest keys change twice a second.
pub fn hot_keys_change() -> Scenario {
    scenario(
        "changes",
        "while the hot keys were changing",
        "emptied=0 changes=2 run_lasts=40",
    )
}

/// Four of the twenty cache nodes restart cold.
pub fn four_cold_nodes() -> Scenario {
    scenario("emptied", "after four nodes restarted cold", "emptied=4 run_lasts=60")
}

/// The database returns only errors for 20 s.
pub fn database_outage() -> Scenario {
    scenario(
        "away",
        "with the database down for 20 s",
        "emptied=0 away=20 run_lasts=60",
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::LAB;
    use crate::rules::OneForAll;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [steady_state(), hot_keys_change(), four_cold_nodes(), database_outage()];
        let answer = || -> Answer { Box::new(OneForAll::LEASE) };
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &answer) {
            let (from, to) = scenario.system.judged;
            let totals = Measured::run(&scenario.system, &answer, REPLAY_SEED).totals;
            let row = replay.table.rows.iter().find(|row| row[0] == "success rate");
            assert_eq!(
                row.unwrap()[1],
                figures::number(100.0 * totals.served(from, to), 1, "%")
            );
        }
    }
}
