//! The scenarios that test a learner's policy.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::model::system::{Fault, REGIONS};
use crate::verdicts::trial::{HARM, Measured};
use crate::verdicts::{invariants, misconceptions};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario in which a policy is tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

/// Builds a scenario from lab settings.
fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = ScenarioSpec { key, description, knobs, system: system_with(knobs) };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| policy }
}

/// A good change, in steady state.
pub fn good_change() -> Scenario {
    scenario("good", "with a good change", "fault=none")
}

/// A good change, but errors spike on all machines for ten minutes every three hours on average, and each machine
/// restarts every two hours on average.
pub fn good_change_on_a_noisy_day() -> Scenario {
    scenario(
        "restless",
        "with a good change on a noisy day",
        "fault=none spikes=3 breaks=2",
    )
}

/// Every updated machine crashes immediately, and again on every restart.
pub fn crash_loop() -> Scenario {
    scenario(
        "crash",
        "with rows that crash machines immediately",
        "fault=crash run_lasts=24",
    )
}

/// A machine starts to fail requests after three hours with the rows.
pub fn slow_leak() -> Scenario {
    scenario("leak", "with rows that cause a slow leak", "fault=leak run_lasts=24")
}

/// The rows are not read for 72 hours, and then crash every updated machine.
pub fn dormant_rows() -> Scenario {
    scenario(
        "dormant",
        "with dormant rows that are first read after 72 h",
        "fault=crash read_from=72 run_lasts=96",
    )
}

/// In one region, 5% of requests fail. The region varies from run to run.
pub fn regional_fault() -> Scenario {
    let mut regional = scenario(
        "region",
        "with rows that cause errors in one region",
        "fault=region run_lasts=72",
    );
    regional.spec.system.fault_variants = regional_faults().collect();
    regional
}

/// A crash, a leak or a regional fault, on a noisy day. Each occurs in a third of the runs.
pub fn bad_change_on_a_noisy_day() -> Scenario {
    let knobs = "fault=leak spikes=3 breaks=2 run_lasts=18";
    let mut noisy = scenario("noisy-fault", "with a bad change on a noisy day", knobs);
    let others = [crash_loop(), slow_leak()].map(|scenario| scenario.spec.system.fault);
    let with_others = |regional| others.into_iter().flatten().chain([regional]);
    noisy.spec.system.fault_variants = regional_faults().flat_map(with_others).collect();
    noisy
}

/// Bad changes whose faults vary in size, place and onset.
pub fn made_up_rollouts() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "in made-up rollouts", invariants::bad_changes)
}

/// Good changes, with spikes and restarts that vary in size, length and number.
pub fn made_up_spikes() -> Invariants<Answer> {
    Invariants::new(
        crate::FOLDER,
        "during made-up spikes and restarts",
        invariants::good_changes,
    )
}

/// The brief's regional fault, in each region in turn.
fn regional_faults() -> impl Iterator<Item = Fault> {
    let fault = system_with("fault=region").fault;
    (0..REGIONS.len()).filter_map(move |region| Some(Fault { region: Some(region), ..fault? }))
}

/// Measures the claim: the harm over 48 h from rows that make 1% of requests fail on every updated machine.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let knobs = "fault=errors shows_after=0 fails=1 run_lasts=48";
    scenario("mild", "with rows that make 1% of requests fail", knobs)
        .run(answer)
        .measure(&HARM)
}
