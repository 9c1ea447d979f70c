//! Step `operate`: the scenarios in which a learner's policy is tested, and its claim.

use crate::lab;
use crate::model::policy::Policy;
use crate::model::system::Storm;
use crate::verdicts::invariants::first_violation;
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{MEDIAN_LATENCY, Measured, Setup};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;
use sim::{Time, secs};

/// A learner's policy.
pub type Answer = Box<dyn Policy>;

/// A scenario in which a policy is tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

/// Builds a scenario from lab settings. `phases` are end times in ms, and only the last phase is measured.
fn scenario(key: &'static str, description: &'static str, knobs: &'static str, phases: &[u64]) -> Scenario {
    let system = Setup { cell: lab::cell_with(knobs, phases), chosen: None };
    let spec = ScenarioSpec { key, description, knobs, system };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |policy| (policy, None) }
}

/// Steady state: 5 s at peak load, with no faults.
pub fn steady_state() -> Scenario {
    scenario("ordinary", "in steady state", "", &[500, 5_500])
}

/// One leaf machine runs 10× slower for the whole run.
pub fn one_machine_slow() -> Scenario {
    scenario("one slow", "with one slow machine", "slow_machine=10", &[500, 5_500])
}

/// After 4 to 5 s of steady state, every leaf runs 5× slower for 3 s. Only those 3 s are measured.
pub fn every_leaf_slow() -> Scenario {
    scenario(
        "storm",
        "while every leaf was slow",
        "storm_factor=5",
        &[500, 4_500, 7_500],
    )
}

/// At half the load, every leaf runs 1.5× slower for 3 s. This slowdown is much milder than a storm.
pub fn every_leaf_a_little_slower() -> Scenario {
    let description = "at half the load, while every leaf was a little slower";
    scenario(
        "slower",
        description,
        "storm_factor=1.5 queries_per_second=100",
        &[500, 1_000, 4_000],
    )
}

/// A 3 s storm, then 1.5 s to recover, then 3 s of steady state. Only the last 3 s are measured.
pub fn after_the_storm() -> Scenario {
    scenario(
        "after",
        "after the storm",
        "storm_factor=5",
        &[500, 2_000, 5_000, 6_500, 9_500],
    )
}

/// At half the load, one leaf machine silently drops every request.
pub fn one_machine_down() -> Scenario {
    let knobs = "machine_off=1 queries_per_second=100";
    scenario(
        "one down",
        "at half the load, with one machine down",
        knobs,
        &[500, 5_500],
    )
}

/// The steps are about 15% apart, so that no range of slowdowns in which a policy exceeds the limit by much is missed.
const RAMP_FACTORS: [f64; 8] = [1.15, 1.3, 1.5, 1.75, 2.0, 2.3, 2.65, 3.0];
const RAMP_STEP: Time = secs(2);

/// Every leaf slows down a little more every 2 s, until it is 3× slower. The step with the most extra requests is
/// measured.
pub fn worsening_slowdown() -> Scenario {
    let mut ramp = scenario("ramp", "in the worst step of a worsening slowdown", "", &[500, 1_000]);
    ramp.spec.knobs = "storm_factor=2";
    let cell = &mut ramp.spec.system.cell;
    for factor in RAMP_FACTORS {
        let from = cell.phases[cell.phases.len() - 1];
        cell.ramp.push(Storm { factor, share: 1.0, from, lasting: RAMP_STEP });
        cell.phases.push(from + RAMP_STEP);
    }
    ramp
}

/// At a tenth of the load, every leaf runs 5× slower for 20 s. That is long enough for a small burst of hedged requests
/// not to matter.
pub fn storm_at_low_load() -> Scenario {
    let description = "in a storm at a tenth of the load";
    let knobs = "storm_factor=5 queries_per_second=20";
    scenario("quiet storm", description, knobs, &[500, 2_000, 22_000])
}

/// At a tenth of the load, a minute of steady state is followed by 5 s in which every leaf runs 5× slower. A policy
/// that saves unused budget has time to fill up, and few original requests to set its burst against.
///
/// The storm lasts as long as the brief's. In 3 s, a sound delay that follows a latency percentile is still adapting,
/// and would narrowly miss the limit.
pub fn storm_after_a_quiet_minute() -> Scenario {
    let description = "in a short storm after a minute at a tenth of the load";
    let knobs = "storm_factor=5 queries_per_second=20";
    scenario("sudden storm", description, knobs, &[500, 60_000, 65_000])
}

/// Seven storms in a minute, at peak load. Each storm is measured, and so is the recovery after the last.
pub fn repeated_storms() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "in a series of storms", first_violation)
}

/// Measures the claim: the median latency while every leaf runs 2× slower for 3 s.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario(
        "half speed",
        "while every leaf was 2× slower",
        "storm_factor=2",
        &[500, 1_000, 4_000],
    )
    .run(answer)
    .measure(&MEDIAN_LATENCY)
}
