//! Step `operate`: the scenarios that test a learner's policy.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::invariants::{handovers, partitions};
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{INCIDENTS_WITH_ORDERS, Measured};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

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

/// The holder pauses, for seconds or for minutes, and its clock is a minute ahead.
pub fn clock_skew() -> Scenario {
    let knobs = "lasts=20 ahead=60 incidents=100";
    scenario("ahead", "when the holder paused and its clock was ahead", knobs)
}

/// The holder is partitioned from the lock service and the store for 20 s to five minutes, and its clock runs 25% slow.
pub fn holder_partitioned() -> Scenario {
    let knobs = "fault=cut lasts=40 slow=25 incidents=30";
    scenario("cut", "when the holder was partitioned", knobs)
}

/// The lock service has no leader for 6 s.
pub fn an_election() -> Scenario {
    let knobs = "fault=away lasts=6 tail=no incidents=30";
    scenario("election", "during a leader election", knobs)
}

/// The lock service has no leader for 14 s.
pub fn a_long_election() -> Scenario {
    let knobs = "fault=away lasts=14 tail=no incidents=30";
    scenario("long election", "during a long leader election", knobs)
}

/// The holder crashes.
pub fn holder_crashes() -> Scenario {
    scenario("crash", "when the holder crashed", "fault=crash incidents=60")
}

/// The holder is healthy, but its clock drifts from a minute ahead to two minutes behind.
pub fn wrong_clock() -> Scenario {
    // Every incident needs a fault, so this one has an outage that is too short to matter.
    let knobs = "fault=away lasts=0.1 tail=no ahead=60 slow=25 incidents=30";
    scenario("wrong clock", "when a healthy holder's clock was wrong", knobs)
}

/// Orders of requests that are too rare to occur in the simulated incidents.
pub fn made_up_handovers() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "on made-up requests", handovers::first_violation)
}

/// Partitions and pauses that last up to a day, each followed by a recovery and an election.
pub fn made_up_partitions() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "in made-up partitions", partitions::first_violation)
}

/// Measures the claim: the percentage of 40 s pauses after which the holder sends an order without the lease.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario(
        "long pause",
        "when the holder paused for 40 s",
        "lasts=40 tail=no incidents=100",
    )
    .run(answer)
    .measure(&INCIDENTS_WITH_ORDERS)
}
