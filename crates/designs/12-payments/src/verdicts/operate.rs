//! Step `operate`: the scenarios that test a learner's policy.

use crate::FOLDER;
use crate::lab::setup_with;
use crate::model::policy::Answer;
use crate::model::system::Setup;
use crate::verdicts::trial::{DOUBLE_CHARGED, Measured};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system: Setup { varies: true, ..setup_with(knobs) } },
        misconceptions: misconceptions::OPERATE,
        select: |policy| policy,
    }
}

/// The provider is ten times slower than usual, and its search index is an hour behind.
pub fn brownout() -> Scenario {
    scenario("brownout", "in the brownout", "rate=2 search_lag=60")
}

/// Every call loses its request or its response, and the search index is an hour behind.
pub fn lost_messages() -> Scenario {
    scenario("lost", "when messages were lost", "fault=lost rate=1 search_lag=60")
}

/// The provider refuses connections.
pub fn outage() -> Scenario {
    scenario("outage", "in the outage", "fault=outage rate=1")
}

/// Messages are lost, and the worker then stops for a day.
pub fn worker_down_for_a_day() -> Scenario {
    scenario(
        "day",
        "with lost messages and the worker down for a day",
        "fault=lost rate=1 stops_after=4 worker_down=24",
    )
}

/// The provider refuses connections, and the worker then stops for three days.
pub fn worker_down_for_a_weekend() -> Scenario {
    let knobs = "fault=outage rate=1 stops_after=2 worker_down=72";
    scenario("weekend", "with an outage and the worker down for three days", knobs)
}

/// Payments that are older, or have a more varied history, than those in the runs.
pub fn made_up_payments() -> Invariants<Answer> {
    Invariants::new(FOLDER, "on made-up payments", |answer| {
        invariants::first_violation(answer, setup_with("").retention)
    })
}

/// Measures the claim: the percentage of shoppers who are charged twice when all responses are lost and half reorder.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let mut scenario = scenario(
        "responses",
        "when every response was lost",
        "fault=lost responses=100 reorder=50 rate=1",
    );
    scenario.spec.system.varies = false;
    scenario.run(answer).measure(&DOUBLE_CHARGED)
}
