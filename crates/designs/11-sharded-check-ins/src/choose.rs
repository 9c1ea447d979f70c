//! Step `choose`: a sharding scheme and an alert for each of three growing services, and a claim about one of them.

use crate::claims::{self, CLAIM_RUNS, LARGE_SHOP};
use crate::growth::Choice;
use crate::lab::service_with;
use crate::system::{Site, Totals};
use crate::trial::BRIEF;
use crate::{FOLDER, misconceptions};
use design_kit::experiment::ScenarioSpec;
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

#[doc(hidden)]
pub use crate::claims::{Claim, Expect, Limit, Quantity};

/// Your choice for each service. The claim is a separate function, so you can test your choices before you write it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plan {
    /// For the check-ins.
    pub check_ins: Choice,
    /// For the orders.
    pub orders: Choice,
    /// For the meter readings.
    pub meters: Choice,
}

/// A service in a scenario, ready to run with your plan.
pub type Scenario = design_kit::trial::Scenario<Plan, Totals>;

/// The name of [`Scenario`] in earlier releases.
#[doc(hidden)]
pub type Trying = Scenario;

/// A scenario for the service that the lab settings `knobs` describe.
fn scenario(key: &'static str, description: &'static str, knobs: &'static str, select: fn(Plan) -> Choice) -> Scenario {
    // The learner's choice replaces this one before the run.
    let system = Site { service: service_with(knobs), choice: BRIEF };
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system },
        misconceptions: misconceptions::CHOOSE,
        select,
    }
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
        "small shops",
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

/// Checks the claim about your choice for the orders.
#[track_caller]
pub fn claim_of(plan: fn() -> Plan, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        claims::check(plan().orders, &claim())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::growth::Key;
    use crate::lab::LAB;
    use crate::system::SiteRun;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let scenarios = [
            check_ins(),
            orders_with_a_large_shop(),
            orders_of_small_shops(),
            meters(),
        ];
        let choice = || Choice { key: Key::Hash, ..BRIEF };
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &choice) {
            let run = SiteRun::new(&scenario.system, REPLAY_SEED).finish();
            let row = replay.table.rows.iter().find(|r| r[0] == "success rate").unwrap();
            assert_eq!(row[1], figures::number(100.0 * run.totals().all().share(), 1, "%"));
        }
    }
}
