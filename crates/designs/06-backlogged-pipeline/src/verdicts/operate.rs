//! Step `operate`: the scenarios that test a learner's policy.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::invariants::{first_violation, outages};
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{LONGEST_INVOICE_WAIT, Measured};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

pub(crate) const STEADY_STATE: &str = "outage=0 run_lasts=60";

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system: system_with(knobs) },
        misconceptions: misconceptions::OPERATE,
        select: |policy| policy,
    }
}

/// Normal operation: six workers handle 5 messages/s.
pub fn steady_state() -> Scenario {
    scenario("ordinary", "in steady state", STEADY_STATE)
}

/// The workers are down for 30 minutes.
pub fn worker_outage() -> Scenario {
    scenario("outage", "after a 30-minute outage", "outage=30")
}

/// Traffic rises to 1.5× for an hour, which is more than the workers can send.
pub fn traffic_spike() -> Scenario {
    scenario("rush", "during a traffic spike", "outage=0 rush=1.5")
}

/// The workers are down for 15 minutes, and customers retry when a notification is late.
pub fn customers_retry() -> Scenario {
    scenario("again", "when customers retried", "outage=15 again=yes")
}

/// The workers are down for the first 30 minutes of a traffic spike, and customers retry.
pub fn combined_faults() -> Scenario {
    scenario(
        "combined",
        "with an outage, a spike and retries together",
        "outage=30 rush=1.5 again=yes run_lasts=100",
    )
}

/// Queues that are longer, and invoices that are older, than the simulated ones.
pub fn made_up_queues() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "on made-up queues", first_violation)
}

/// The workers are down for 30 minutes, six times. Each backlog drains before the next outage.
pub fn repeated_outages() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "after made-up outages", outages::first_violation)
}

/// Measures the claim: the longest invoice wait after a 60-minute outage.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario("long_outage", "after a 60-minute outage", "outage=60")
        .run(answer)
        .measure(&LONGEST_INVOICE_WAIT)
}
