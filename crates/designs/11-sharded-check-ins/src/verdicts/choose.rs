//! Step `choose`: a sharding scheme and an alert for each of three growing services.

use crate::lab::service_with;
use crate::model::growth::Choice;
use crate::model::system::{Site, Totals};
use crate::verdicts::misconceptions;
use crate::verdicts::settings::SETTINGS;
use crate::verdicts::trial::{BRIEF, SMALL_SHOPS, SUCCESS_RATE};
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};

/// The lab settings for the order service when one shop gets 40% of the orders.
const LARGE_SHOP: &str = "first_half=50 largest=40";

/// Your choice for each service.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Configuration {
    /// For the check-ins.
    pub check_ins: Choice,
    /// For the orders.
    pub orders: Choice,
    /// For the meter readings.
    pub meters: Choice,
}

/// A service in a scenario, ready to run with your configuration.
pub type Scenario = ChoiceScenario<Configuration, Totals>;

/// A scenario for the service that the lab settings `knobs` describe.
fn scenario(
    key: &'static str,
    description: &'static str,
    knobs: &'static str,
    select: fn(Configuration) -> Choice,
) -> Scenario {
    // The learner's choice replaces this one before the run.
    let system = Site { service: service_with(knobs), choice: BRIEF };
    let spec = ScenarioSpec { key, description, knobs, system };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// Check-ins: early users are more active, and their IDs are adjacent.
pub fn check_ins() -> Scenario {
    scenario("check-ins", "in the check-in service", "run_lasts=85", |plan| {
        plan.check_ins
    })
}

/// Orders, when one shop gets 40% of them.
pub fn orders_with_a_large_shop() -> Scenario {
    scenario(
        "large shop",
        "in the order service with one large shop",
        LARGE_SHOP,
        |plan| plan.orders,
    )
}

/// Orders, when all the shops are small.
pub fn orders_of_small_shops() -> Scenario {
    scenario(
        SMALL_SHOPS,
        "in the order service with only small shops",
        "first_half=50",
        |plan| plan.orders,
    )
}

/// Meter readings: 8× the growth, for 15 days. Each request reads the meters of a whole street.
pub fn meters() -> Scenario {
    let knobs = "first_half=50 requests=800 neighbours=yes run_lasts=15";
    scenario("meters", "in the meter-reading service", knobs, |plan| plan.meters)
}

/// Measures the claim: the check-ins' success rate over 15 days at 10× the traffic.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    let knobs = "requests=1000 run_lasts=15";
    scenario("tenfold", "in the check-in service at 10× the traffic", knobs, |plan| {
        plan.check_ins
    })
    .run(answer)
    .measure(&SUCCESS_RATE)
}
