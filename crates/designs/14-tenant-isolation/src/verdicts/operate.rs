//! Step `operate`: the scenarios that test a learner's policy. All of them use shuffle shards.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::invariants::first_violation;
use crate::verdicts::misconceptions;
use crate::verdicts::soak;
use crate::verdicts::trial::{Measured, SUCCESS_RATE};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system: system_with(knobs) },
        misconceptions: misconceptions::OPERATE,
        select: |policy| policy,
    }
}

/// No fault, at 85% utilisation.
pub fn steady_state() -> Scenario {
    // Long enough that one or two failed requests don't cost a tenant its SLO.
    scenario("steady", "in steady state", "fault=none utilisation=85")
}

/// One poison tenant, at 70% utilisation.
pub fn poison_tenant() -> Scenario {
    scenario("poison", "with a poison tenant", "duration=20")
}

/// One poison tenant, at 95% utilisation.
pub fn poison_at_record_load() -> Scenario {
    scenario(
        "record load",
        "with a poison tenant at record load",
        "utilisation=95 duration=30",
    )
}

/// Three new tenants send 400 requests/s each for 40 to 60 s, at 70% utilisation.
pub fn three_floods() -> Scenario {
    // Long enough that one failed request is less than 1% of a tenant's traffic.
    scenario("floods", "during the floods", "fault=flood count=3 duration=40")
}

/// One new tenant sends 100 requests/s, at 40% utilisation.
pub fn night_import() -> Scenario {
    scenario(
        "import",
        "during the import",
        "fault=flood flood=100 utilisation=40 duration=20",
    )
}

/// One instance of the policy handles 12 incidents, an hour apart.
pub fn soak_test() -> design_kit::trial::Scenario<Answer, soak::Measured> {
    let spec = ScenarioSpec {
        key: "soak",
        description: "in the soak test",
        knobs: "",
        system: soak::Worst::DegradedTenants,
    };
    design_kit::trial::Scenario { spec, misconceptions: &[], select: |policy| policy }
}

/// Incidents that last longer than the simulated ones, and what follows them.
pub fn made_up_traffic() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "on made-up traffic", first_violation)
}

/// Measures the claim: the success rate after three hardware failures at 85% utilisation.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario(
        "hardware",
        "after three hardware failures",
        "fault=hardware count=3 utilisation=85",
    )
    .run(answer)
    .measure(&SUCCESS_RATE)
}
