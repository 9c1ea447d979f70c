//! Step `choose`: choose and size a proposal for each customer.

use crate::model::sizing::{Choice, Fault, as_proposed};
use crate::model::system::Totals;
use crate::verdicts::misconceptions;
use crate::verdicts::settings::SETTINGS;
use crate::verdicts::trial::{READ_SUCCESS_RATE, test_scenario};
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};

/// Your two decisions.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// For the depots: scanning continues during a region outage, and a scan is visible within 60 s.
    pub depots: Choice,
    /// For the customs authority: an officer's read returns the latest acknowledged scan.
    pub customs: Choice,
}

/// One customer's scenario, ready to run with your decisions.
pub type Scenario = ChoiceScenario<Plan, Totals>;

fn scenario(select: fn(Plan) -> Choice, key: &'static str, description: &'static str, fault: Fault) -> Scenario {
    // The learner's choice replaces this one before the run.
    let system = test_scenario(as_proposed()[0], fault);
    let spec = ScenarioSpec { key, description, knobs: "", system };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// The depots' choice at peak load, with no failures.
pub fn depots_at_peak() -> Scenario {
    scenario(
        |plan| plan.depots,
        "depots ordinary",
        "for the depots at peak load",
        Fault::Nothing,
    )
}

/// The depots' choice during a two-minute region outage.
pub fn depots_region_outage() -> Scenario {
    scenario(
        |plan| plan.depots,
        "depots region",
        "for the depots during a region outage",
        Fault::Region,
    )
}

/// The depots' choice during a two-minute zone outage.
pub fn depots_zone_outage() -> Scenario {
    scenario(
        |plan| plan.depots,
        "depots zone",
        "for the depots during a zone outage",
        Fault::Zone,
    )
}

/// The customs authority's choice at peak load, with no failures.
pub fn customs_at_peak() -> Scenario {
    scenario(
        |plan| plan.customs,
        "customs ordinary",
        "for customs at peak load",
        Fault::Nothing,
    )
}

/// The customs authority's choice during a two-minute zone outage.
pub fn customs_zone_outage() -> Scenario {
    scenario(
        |plan| plan.customs,
        "customs zone",
        "for customs during a zone outage",
        Fault::Zone,
    )
}

/// Measures the claim: the customs authority's read success rate in the two minutes after the caches restart cold.
#[track_caller]
pub fn claim(answer: fn() -> Plan) -> ClaimMeasurement {
    let description = "for customs after the caches restart cold";
    scenario(|plan| plan.customs, "customs cold", description, Fault::ColdCaches)
        .run(answer)
        .measure(&READ_SUCCESS_RATE)
}
