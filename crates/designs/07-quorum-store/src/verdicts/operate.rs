//! Step `operate`: the scenarios that test a learner's merge and repair policy.
//!
//! The affected zone, the fault's start time and the clocks' readings vary from seed to seed.

use crate::FOLDER;
use crate::model::policy::Answer;
use crate::model::system::{Baskets, Setup, Work};
use crate::model::workload::{FAULT_DURATION, baskets, first_zone_down, first_zone_partitioned};
use crate::verdicts::trial::merging::{Measured, OUT_OF_DATE};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;
use sim::secs;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, system: Setup) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs: "", system };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| policy }
}

/// Customers and bots update the same baskets, and nothing fails.
pub fn steady_state() -> Scenario {
    scenario("ordinary", "in steady state", baskets(vec![]))
}

/// One zone's coordinator and replicas are partitioned from the other zones for 15 s. Both sides keep working.
pub fn partition() -> Scenario {
    scenario(
        "cut",
        "with a 15 s partition",
        baskets(vec![first_zone_partitioned(FAULT_DURATION)]),
    )
}

/// One zone's replicas are down for 15 s, and come back with the data they had before.
pub fn zone_outage() -> Scenario {
    scenario("away", "with one zone down for 15 s", baskets(vec![first_zone_down()]))
}

/// One coordinator's clock is 5 s behind the others. Nothing else fails.
pub fn clock_skew() -> Scenario {
    scenario(
        "clock",
        "with one clock 5 s behind",
        Setup { clock_ahead: secs(5), ..baskets(vec![]) },
    )
}

/// Versions that are up to 100 days apart, in either argument order.
pub fn made_up_versions() -> Invariants<Answer> {
    Invariants::new(FOLDER, "on made-up versions", invariants::first_violation)
}

/// Measures the claim: the replicas that stay out of date if traffic stops 2 s after a zone outage.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let outage = first_zone_down();
    let work = Work::Baskets(Baskets { until: outage.from + outage.lasting + secs(2), ..Baskets::default() });
    let setup = Setup { work, ..baskets(vec![outage]) };
    scenario("quiet", "when traffic stops 2 s after the outage", setup)
        .run(answer)
        .measure(&OUT_OF_DATE)
}
