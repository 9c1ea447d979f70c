//! Step `operate`: the scenarios that test a learner's policy.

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
    clock_skew as its_clock_is_ahead, delayed_messages as its_messages_are_held_up, holder_partitioned as it_is_cut_off,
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

/// The holder pauses, for seconds or for minutes.
pub fn the_holder_pauses() -> Scenario {
    scenario("pause", "when the holder paused", "lasts=20 incidents=100")
}

/// The holder's messages are delayed by 16 s.
pub fn delayed_messages() -> Scenario {
    let knobs = "fault=held lasts=16 tail=no incidents=40";
    scenario("held", "when messages were delayed", knobs)
}

/// The holder pauses, and its clock is a minute ahead.
pub fn clock_skew() -> Scenario {
    let knobs = "lasts=40 tail=no ahead=60 incidents=60";
    scenario("ahead", "when the holder paused and its clock was ahead", knobs)
}

/// The holder is partitioned from the lock service and the store for 40 s, and its clock runs 25% slow.
pub fn holder_partitioned() -> Scenario {
    let knobs = "fault=cut lasts=40 tail=no slow=25 incidents=30";
    scenario("cut", "when the holder was partitioned", knobs)
}

/// The lock service has no leader for 6 s.
pub fn an_election() -> Scenario {
    let knobs = "fault=away lasts=6 tail=no incidents=30";
    scenario("election", "during a leader election", knobs)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::LAB;
    use crate::policy::{Fence, Rule};
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use sim::Time;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            the_holder_pauses(),
            delayed_messages(),
            clock_skew(),
            holder_partitioned(),
            an_election(),
        ];
        let answer = || Rule::new(Time::MAX, Fence::None).boxed();
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &answer) {
            let row = replay.table.rows.iter().find(|row| row[0] == "with a corrupted list");
            let measured = Measured::run(&scenario.system, &answer, REPLAY_SEED);
            assert_eq!(row.unwrap()[1], measured.totals.spoilt.to_string());
        }
    }
}
