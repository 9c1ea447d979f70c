//! Step `choose`: the queue size, timeout and retries for three services.

use crate::lab::system_with;
use crate::model::rules::Settings;
use crate::verdicts::misconceptions;
use crate::verdicts::settings::{SETTINGS, candidate};
use crate::verdicts::trial::{Candidate, Measured, SUCCESS_RATE, Setup};
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};
use sim::secs;

/// A learner's answer to this step.
#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    /// Settings for the checkout.
    pub checkout: Settings,
    /// Settings for the feed.
    pub feed: Settings,
    /// Settings for the nightly batch.
    pub batch: Settings,
}

/// One service in one scenario, ready to run with a learner's settings.
pub type Scenario = ChoiceScenario<Configuration, Measured>;

/// A service's key, and how to select its settings from a configuration.
type Service = (&'static str, fn(Configuration) -> Candidate);

const CHECKOUT: Service = ("checkout", |plan| candidate(plan.checkout, false));
const FEED: Service = ("feed", |plan| candidate(plan.feed, plan.feed == plan.checkout));
const BATCH: Service = ("batch", |plan| candidate(plan.batch, plan.batch == plan.checkout));

fn scenario((key, select): Service, description: &'static str, knobs: &'static str, period: (u64, u64)) -> Scenario {
    let system = Setup { system: system_with(knobs, period), chosen: None };
    let spec = ScenarioSpec { key, description, knobs, system };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// The checkout in steady state: 2% of attempts are lost, and users wait up to 5 s.
pub fn checkout() -> Scenario {
    scenario(
        CHECKOUT,
        "for the checkout in steady state",
        "stall_lasts=0 lost=2 patience=5 run_lasts=30",
        (5, 30),
    )
}

/// The checkout with a 10 s stall.
pub fn checkout_in_a_stall() -> Scenario {
    scenario(
        CHECKOUT,
        "in the checkout's stall scenario",
        "patience=5 run_lasts=50",
        (10, 50),
    )
}

/// The feed in steady state: 2% of attempts are lost, and the page waits up to 400 ms.
pub fn feed() -> Scenario {
    scenario(
        FEED,
        "for the feed in steady state",
        "stall_lasts=0 lost=2 patience=0.4 run_lasts=30",
        (5, 30),
    )
}

/// The feed while the dependency runs at 70% capacity for 15 s.
pub fn feed_in_a_slow_down() -> Scenario {
    scenario(
        FEED,
        "for the feed during the slowdown",
        "stall_lasts=15 capacity_left=70 patience=0.4 run_lasts=30",
        (10, 25),
    )
}

/// The nightly batch job: 2% of attempts are lost, the dependency stalls for 10 s, and an item may take 5 minutes.
pub fn batch() -> Scenario {
    let mut batch = scenario(
        BATCH,
        "in the batch job's stall scenario",
        "lost=2 patience=300 run_lasts=100",
        (5, 40),
    );
    // An item that arrives in the first 40 s may complete much later.
    batch.scenario.spec.system.system.end = secs(100);
    batch
}

/// Measures the claim: the checkout's success rate during 15 s at half capacity.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    let knobs = "stall_lasts=15 capacity_left=50 patience=5 run_lasts=30";
    scenario(CHECKOUT, "for the checkout during the slowdown", knobs, (10, 25))
        .run(answer)
        .measure(&SUCCESS_RATE)
}
