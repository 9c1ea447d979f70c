//! The scenarios that test a learner's evacuation policy.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::model::system::System;
use crate::verdicts::misconceptions;
use crate::verdicts::trial::Measured;
use design_kit::experiment::ScenarioSpec;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

/// Extra traffic varies by this fraction between runs, so that a policy has to measure it.
const TRAFFIC_SPREAD: f64 = 0.25;

/// Builds a scenario from lab settings.
fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs, system: system_with(knobs) };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| policy }
}

/// Utilisation is 66%, and no machines can be launched.
pub fn without_machines() -> Scenario {
    scenario("stuck", "when no machines could be launched", "stops_for=30")
}

/// Utilisation is 80%, and new machines take about 35 minutes to launch.
pub fn with_low_headroom() -> Scenario {
    scenario("busy", "when starting from 80% utilisation", "usual=80")
}

/// Utilisation is 45%.
pub fn with_high_headroom() -> Scenario {
    scenario("roomy", "when starting from 45% utilisation", "usual=45")
}

/// Utilisation is 66%, and a newly moved user generates 4× the usual load.
pub fn with_very_cold_caches() -> Scenario {
    scenario("cold", "when the caches were very cold", "cold=4")
}

/// Utilisation is 66%, no machines can be launched, and traffic grows by 15% to 25% over the two hours.
pub fn with_growing_traffic() -> Scenario {
    let mut growing = scenario(
        "evening",
        "when traffic grew and no machines could be launched",
        "stops_for=30 growth=20",
    );
    growing.spec.system.spread = TRAFFIC_SPREAD;
    growing
}

/// Utilisation is 80%, and no machines can be launched.
pub fn with_low_headroom_and_no_machines() -> Scenario {
    scenario(
        "busy stuck",
        "when starting from 80% utilisation with no new machines",
        "usual=80 stops_for=30",
    )
}

/// Utilisation is 45%, and a newly moved user generates 4× the usual load.
pub fn with_high_headroom_and_very_cold_caches() -> Scenario {
    scenario(
        "roomy cold",
        "when starting from 45% utilisation with very cold caches",
        "usual=45 cold=4",
    )
}

/// Utilisation was 66%, but traffic is 15% to 25% higher from the moment of the loss. No machines can be launched.
pub fn with_a_traffic_surge() -> Scenario {
    // The lab has no surge, so its settings start from the utilisation that the surge causes.
    let mut surging = scenario(
        "surge",
        "when traffic was higher than usual and no machines could be launched",
        "usual=79 stops_for=30",
    );
    surging.spec.system = System { surge: 0.2, spread: TRAFFIC_SPREAD, ..system_with("stops_for=30") };
    surging
}

/// Utilisation is between 50% and 80%, and varies from run to run.
pub fn with_any_headroom() -> Scenario {
    let mut varied = scenario("varied", "when starting from 50% to 80% utilisation", "usual=65");
    varied.spec.system.utilisation_spread = 0.15;
    varied
}

/// Utilisation is 57%, so everyone fits at first. Traffic then grows by 25%, and no machines can be launched.
pub fn with_growth_after_the_move() -> Scenario {
    scenario(
        "outgrown",
        "when traffic grew from 57% utilisation and no machines could be launched",
        "usual=57 stops_for=30 growth=25",
    )
}

/// Utilisation is 66%, traffic grows by 25%, and new machines take about 35 minutes to launch.
pub fn with_growth_and_new_machines() -> Scenario {
    scenario(
        "growing",
        "when traffic grew and machines could be launched",
        "growth=25",
    )
}

/// Utilisation is 74%, traffic grows by 25%, and no machines can be launched, so few moved users still fit at the end.
pub fn with_growth_from_low_headroom() -> Scenario {
    scenario(
        "squeezed",
        "when traffic grew from 74% utilisation and no machines could be launched",
        "usual=74 stops_for=30 growth=25",
    )
}

/// Utilisation was 66%, but traffic is 25% higher from the moment of the loss. A newly moved user generates 4× the
/// usual load, and no machines can be launched.
pub fn with_a_surge_and_very_cold_caches() -> Scenario {
    let mut surging = scenario(
        "surge cold",
        "when traffic was higher than usual and the caches were very cold",
        "usual=82 cold=4 stops_for=30",
    );
    surging.spec.system = System { surge: 0.25, ..system_with("cold=4 stops_for=30") };
    surging
}

/// The claim's scenario: one of only two regions is lost, and no machines can be launched.
pub(crate) fn with_two_regions() -> Scenario {
    scenario(
        "two regions",
        "with only one surviving region and no new machines",
        "regions=2 stops_for=30",
    )
}
