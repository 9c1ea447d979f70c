//! Step `operate`: the scenarios that test a learner's policy.

use crate::FOLDER;
use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::trial::{Measured, REPLACEMENTS};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs, system: system_with(knobs) };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| policy }
}

/// Three to eight racks, depending on the seed, are unreachable for 150 minutes.
pub fn network_partition() -> Scenario {
    scenario("partition", "during a network partition", "fault=partition racks=5")
}

/// Two racks die, with their disks.
pub fn dead_racks() -> Scenario {
    scenario("dead", "after two racks die", "fault=dead")
}

/// 120 nodes hang at once.
pub fn hung_nodes() -> Scenario {
    scenario("hang", "after 120 nodes hang", "fault=hang")
}

/// A day with only everyday faults.
pub fn steady_state() -> Scenario {
    scenario("steady", "in a day of steady state", "fault=none run_lasts=24")
}

/// Twenty serving nodes, and their replacements, fail their checks for 12 hours.
pub fn false_alarms() -> Scenario {
    scenario(
        "false-alarm",
        "during 12 h of false alarms",
        "fault=false-alarm nodes=20 run_lasts=12",
    )
}

/// 120 serving nodes fail their checks, and no node can boot.
pub fn bad_update() -> Scenario {
    scenario("bad-update", "after a bad update", "fault=bad-update")
}

/// Six racks die. The fleet holds no data here, or shards would be lost whatever the policy did.
pub fn many_dead_racks() -> Scenario {
    scenario(
        "many-dead",
        "after six racks with no data die",
        "fault=dead racks=6 shards=0 run_lasts=12",
    )
}

/// Series of generated partitions, bad updates, hangs and deaths, from each of which the fleet must recover.
pub fn extreme_faults() -> Invariants<Answer> {
    Invariants::new(FOLDER, "with longer and wider faults", invariants::first_violation)
}

/// Measures the claim: the replacements while ten racks with no data are unreachable for two hours.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let knobs = "fault=partition racks=10 partition_lasts=120 shards=0";
    scenario("wide-partition", "while ten racks are unreachable", knobs)
        .run(answer)
        .measure(&REPLACEMENTS)
}
