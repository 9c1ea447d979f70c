//! Step `operate`: the scenarios in which a learner's policy is tested, and its claim.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::verdicts::invariants::{first_violation, load_above_capacity};
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{Candidate, Measured, SUCCESS_RATE, Setup};
use design_kit::experiment::ScenarioSpec;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;
use sim::secs;

/// A scenario in which a policy is tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str, period: (u64, u64)) -> Scenario {
    let system = Setup { system: system_with(knobs, period), chosen: None };
    Scenario {
        spec: ScenarioSpec { key, description, knobs, system },
        misconceptions: misconceptions::OPERATE,
        select: |policy| Candidate { policy, chosen: None },
    }
}

/// 2% of attempts are lost and get no response. Nothing else fails.
pub fn some_attempts_lost() -> Scenario {
    scenario(
        "lost",
        "with 2% of attempts lost",
        "stall_lasts=0 lost=2 run_lasts=30",
        (0, 30),
    )
}

/// 20% of attempts fail immediately with an error, throughout the run.
pub fn errors_persist() -> Scenario {
    scenario(
        "errors",
        "with 20% of attempts failing",
        "stall_lasts=0 failing=20 run_lasts=30",
        (5, 30),
    )
}

/// 90% of attempts fail immediately for 30 s, and 2% are lost throughout. Measured from the start of the errors until
/// 90 s after they end.
pub fn error_burst() -> Scenario {
    let knobs = "stall_lasts=0 failing=90 lost=2";
    let mut burst = scenario("burst", "in the error burst scenario", knobs, (10, 130));
    burst.spec.system.system.error_burst = Some((secs(10), secs(40)));
    burst
}

/// The dependency stalls for 10 s. Measured from the start of the stall until 160 s after it ends.
pub fn dependency_stalls() -> Scenario {
    scenario("stall", "in the stall scenario", "run_lasts=180", (10, 180))
}

/// The same stall at 80 requests/s, a fifth of the usual traffic.
pub fn stall_off_peak() -> Scenario {
    let knobs = "requests_per_second=80 run_lasts=180";
    scenario("off_peak", "in the off-peak stall scenario", knobs, (10, 180))
}

/// The dependency runs at 70% capacity for 20 s. Measured from the start of the slowdown until 90 s after it ends.
pub fn dependency_slows_down() -> Scenario {
    scenario(
        "slow",
        "in the slowdown scenario",
        "stall_lasts=20 capacity_left=70",
        (10, 120),
    )
}

/// Low traffic: each process gets one request every 5 s on average, and 5% of attempts are lost.
pub fn quiet_processes() -> Scenario {
    scenario(
        "quiet",
        "at low traffic",
        "stall_lasts=0 requests_per_second=2 lost=5 run_lasts=300",
        (0, 600),
    )
}

/// One of the ten shards is down, and every attempt that needs it fails immediately.
pub fn one_shard_dead() -> Scenario {
    scenario(
        "dead",
        "with one shard down",
        "stall_lasts=0 dead_shard=yes run_lasts=60",
        (20, 60),
    )
}

/// Made-up faults in one process, which start late, last long or recur. The policy must recover from each.
pub fn late_and_long_faults() -> Invariants<Answer> {
    Invariants {
        warning: Some(load_above_capacity),
        ..Invariants::new(crate::FOLDER, "on made-up faults", first_violation)
    }
}

/// Measures the claim: the success rate when 40% of attempts fail immediately.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    scenario(
        "errors",
        "with 40% of attempts failing",
        "stall_lasts=0 failing=40 run_lasts=30",
        (5, 30),
    )
    .run(answer)
    .measure(&SUCCESS_RATE)
}
