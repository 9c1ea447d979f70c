//! Step `operate`: the scenarios that test a learner's policy.

use crate::lab::knobs::{self, KNOBS};
use crate::model::policy::Answer;
use crate::verdicts::incident::Capacity;
use crate::verdicts::invariants::first_violation;
use crate::verdicts::misconceptions;
use crate::verdicts::soak;
use crate::verdicts::trial::{Measured, ON_TIME};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;
use sim::{Time, secs};

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs, system: knobs::setup(&KNOBS.parse(knobs)) };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| policy }
}

/// Traffic ramps up to 12 requests/s. Every request counts, including the first ones, which find the caches empty.
pub fn healthy_fleet() -> Scenario {
    let mut scenario = scenario("healthy", "on a healthy fleet", "rate=12");
    scenario.spec.system.warm_up = Time::ZERO;
    scenario.spec.system.window = secs(420);
    scenario
}

/// One tenant takes over 40% of the traffic.
pub fn hot_tenant() -> Scenario {
    scenario("hot", "with a hot tenant", "rate=12 hot=40")
}

/// Prefixes have 250 tokens, and 30 requests arrive per second.
pub fn short_prompts() -> Scenario {
    let mut scenario = scenario("short", "with short prompts", "rate=30 prefix=250");
    scenario.spec.system.window = secs(120);
    scenario
}

/// All replicas are healthy, and 20 requests arrive per second.
pub fn traffic_surge() -> Scenario {
    let mut scenario = scenario("surge", "at 20 requests/s", "rate=20");
    scenario.spec.system.window = secs(120);
    scenario
}

/// Three of the eight replicas are down for five minutes.
pub fn replicas_crash() -> Scenario {
    scenario("crash", "while three replicas were down", "rate=12 crashed=3")
}

/// The same crash, measured for three minutes from one minute after the replicas return.
pub fn replicas_return() -> Scenario {
    let mut scenario = scenario("return", "after the replicas returned", "rate=12 crashed=3");
    let setup = &mut scenario.spec.system;
    (setup.measure_after, setup.window) = (setup.cold_start + secs(60), secs(180));
    scenario
}

/// One instance of the policy handles 18 incidents in a row.
pub fn soak_test() -> design_kit::trial::Scenario<Answer, soak::Measured> {
    let spec = ScenarioSpec { key: "soak", description: "in the soak test", knobs: "", system: Capacity::Overloaded };
    design_kit::trial::Scenario { spec, misconceptions: &[], select: |policy| policy }
}

/// Crashes, surges and hot tenants of many sizes, and what follows them.
pub fn made_up_incidents() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "after made-up incidents", first_violation)
}

/// Measures the claim: the requests that are on time while five replicas are down.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario("large_crash", "while five replicas were down", "rate=12 crashed=5")
        .run(answer)
        .measure(&ON_TIME)
}
