//! The scenarios that test a learner's evacuation policy.

use crate::lab::system_with;
use crate::misconceptions;
use crate::policy::Answer;
use crate::trial::Measured;
use design_kit::experiment::ScenarioSpec;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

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

/// Utilisation is 66%, no machines can be launched, and traffic grows by 20% over the two hours.
pub fn with_growing_traffic() -> Scenario {
    scenario(
        "evening",
        "when traffic grew and no machines could be launched",
        "stops_for=30 growth=20",
    )
}

#[cfg(test)]
pub(crate) fn all_scenarios() -> Vec<Scenario> {
    vec![
        without_machines(),
        with_low_headroom(),
        with_high_headroom(),
        with_very_cold_caches(),
        with_growing_traffic(),
    ]
}
