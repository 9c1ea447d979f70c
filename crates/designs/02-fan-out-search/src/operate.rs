//! Step `operate`: the scenarios in which a learner's policy is tested, and its claim.

use crate::claims::{self, Claim};
use crate::policy::Policy;
use crate::rules::HedgeAfter;
use crate::system::{Cell, Totals};
use crate::trial::{Measured, Setup};
use crate::{FOLDER, lab, misconceptions};
use design_kit::experiment::ScenarioSpec;
use judge::claim::{Judged, Miss, Preference};
use judge::percent;
use judge::verdict::TestId;
use sim::ms;
use std::panic::Location;

#[doc(hidden)]
pub use steady_state as ordinary_day;

/// A learner's policy. The claim is a separate function, so the policy can be tested before the claim is written.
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

/// After 4 s of steady state, every leaf runs 5× slower for 3 s. Only those 3 s are measured.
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

#[cfg(test)]
pub(crate) fn all_scenarios() -> Vec<Scenario> {
    vec![
        steady_state(),
        one_machine_slow(),
        every_leaf_slow(),
        every_leaf_a_little_slower(),
        after_the_storm(),
    ]
}

/// Checks the claim about a learner's policy, using runs like those above.
#[track_caller]
pub fn claim_of(answer: fn() -> Answer, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, claims::CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let claim = claim();
        // The lab can't run the learner's policy, so point to the replay of one of the step's tests.
        let annotate = |cell: &Cell, miss: Miss| miss.replayed_by(replay_test(cell));
        claims::check_expectations(&claim, Cell::default().deadline, &answer, &annotate)?;
        // A policy's bottleneck shows under pressure, so measure the median latency in a storm.
        claims::binding(&claim, &answer, claims::storm(), |t| t.users.quantile(0.5), &annotate)?;
        claims::reversal(&claim, &claims::storm(), |cell| {
            let limited = claims::run(&cell, &answer);
            let unlimited = claims::run(&cell, &|| Box::new(HedgeAfter { after: ms(20), budget: percent(100) }));
            prefer_in_storm(&limited, &unlimited)
        })
        // Neither the lab nor a replay compares the learner's policy with unlimited hedging.
        .map_err(Miss::shown_nowhere)
    })
}

/// The exercise test whose replay shows a claim's cell.
fn replay_test(cell: &Cell) -> &'static str {
    match cell.storm {
        Some(_) => "keeps_extra_work_within_the_limit_in_a_storm",
        None => "cuts_the_tail_of_an_ordinary_day",
    }
}

/// In a storm, the better policy has more complete responses. Within one percentage point, the lower p99 latency wins.
fn prefer_in_storm(limited: &Totals, unlimited: &Totals) -> Preference {
    let gain = limited.complete_share() - unlimited.complete_share();
    let (limit_is_better, why) = if gain.abs() >= 0.01 {
        (gain > 0.0, "more responses are complete")
    } else {
        let faster = limited.users.quantile(0.99) < unlimited.users.quantile(0.99);
        (faster, "about as many responses are complete, and p99 latency is lower")
    };
    if limit_is_better {
        Preference::new("your policy", why)
    } else {
        Preference::new("unlimited hedging", why)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_replay_test_exists_in_the_exercise() {
        let source = include_str!("../../../../exercises/02-fan-out-search/tests/step4_operate.rs");
        for cell in [Cell::default(), claims::storm()] {
            let name = replay_test(&cell);
            assert!(source.contains(&format!("fn {name}(")), "{name}");
        }
    }
}
