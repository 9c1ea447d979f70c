//! The scenarios that test a learner's weights.

use crate::lab::system_with;
use crate::model::policy::Answer;
use crate::model::system::{Fault, System};
use crate::verdicts::misconceptions;
use crate::verdicts::trial::{ERROR_RATE, Measured};
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::ClaimMeasurement;
use sim::{Time, ms, secs};

/// A scenario in which weights are tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

/// When a fault begins, before `variation` moves it and picks the servers that it affects.
const FAULT_START: Time = ms(5_300);

/// The system for lab settings, measured from the second `from` to the end.
pub fn system(knobs: &str, from: u64) -> System {
    let mut system = system_with(knobs);
    system.measured_period.0 = secs(from);
    system.faults.iter_mut().for_each(|fault| fault.from = FAULT_START);
    system
}

/// Builds a scenario from lab settings. `adjust` makes any changes that the lab has no knob for.
fn scenario(
    key: &'static str,
    description: &'static str,
    knobs: &'static str,
    from: u64,
    adjust: fn(&mut System),
) -> Scenario {
    let mut system = system(knobs, from);
    adjust(&mut system);
    let spec = ScenarioSpec { key, description, knobs, system };
    Scenario { spec, misconceptions: misconceptions::OPERATE, select: |weights| weights }
}

/// All servers are healthy, but 1% of requests fail wherever they are sent.
pub fn steady_state() -> Scenario {
    scenario("ordinary", "in steady state", "fault=none", 0, |s| s.errors = 0.01)
}

/// One server fails every request in 1 ms. Measured for 55 s.
pub fn one_fails_fast() -> Scenario {
    scenario("fast", "with one server failing fast", "run_lasts=60", 5, |_| ())
}

/// One server hangs and never responds. Measured for 55 s.
pub fn one_hangs() -> Scenario {
    scenario("silent", "with one hung server", "fault=silent run_lasts=60", 5, |_| ())
}

/// One server starts to take four times as long as usual, but returns no errors. Measured for 55 s.
pub fn one_slows_down() -> Scenario {
    let knobs = "fault=slow times_slower=4 run_lasts=60";
    scenario("very_slow", "with one server taking 4× as long", knobs, 5, |_| ())
}

/// Three servers fail every request in 1 ms. Their health checks are red. Measured for 55 s.
pub fn three_fail() -> Scenario {
    let (description, knobs) = ("with three servers failing", "broken=3 run_lasts=60");
    scenario("three", description, knobs, 5, |s| s.fails_health_check = true)
}

/// Nine servers fail every request in 1 ms, which leaves too few for the load. Their health checks are red.
pub fn nine_fail() -> Scenario {
    let (description, knobs) = ("with nine servers failing", "broken=9 run_lasts=50");
    scenario("nine", description, knobs, 20, |s| s.fails_health_check = true)
}

/// Eight servers take twice as long as usual throughout the run, but return no errors.
pub fn eight_are_slow() -> Scenario {
    let (description, knobs) = (
        "with eight slow servers",
        "fault=slow broken=8 times_slower=2 run_lasts=40",
    );
    scenario("slow", description, knobs, 10, |s| s.faults[0].from = Time::ZERO)
}

/// Half of the servers fail every request in 1 ms. Their health checks are red.
pub fn half_of_them_fail() -> Scenario {
    let (description, knobs) = ("with half of the servers failing", "broken=10 run_lasts=40");
    scenario("half", description, knobs, 10, |s| s.fails_health_check = true)
}

/// Twelve servers fail every request in 1 ms from the start. Another joins them every 3 s, until only two are healthy.
/// The failing servers' health checks are red.
pub fn fault_spreads() -> Scenario {
    let (description, knobs) = ("with a fault spreading from 12 servers to 18", "broken=12 run_lasts=20");
    scenario("spreading", description, knobs, 0, |s| {
        s.fails_health_check = true;
        let initial = Fault { from: Time::ZERO, ..s.faults[0] };
        let later = |k: u32| Fault { first: 11 + k, servers: 1, from: secs(3) * u64::from(k), ..initial };
        s.faults = [initial].into_iter().chain((1..=6).map(later)).collect();
    })
}

/// A shared dependency fails 30% of requests on every server. All health checks are red.
pub fn all_share_a_fault() -> Scenario {
    let (description, knobs) = ("with a fault shared by all servers", "broken=20 fails=30 run_lasts=40");
    scenario("shared", description, knobs, 10, |s| s.fails_health_check = true)
}

/// Nine servers fail for 7 s each and then recover, starting 4 s apart. Measured after the last one has recovered.
pub fn rolling_restart() -> Scenario {
    let (description, knobs) = ("after a rolling restart of nine servers", "fault_lasts=7 run_lasts=90");
    scenario("restarts", description, knobs, 50, |s| {
        let restart = |k: u32| Fault { first: k, from: FAULT_START + secs(4) * u64::from(k), ..s.faults[0] };
        s.faults = (0..9).map(restart).collect();
    })
}

/// Measures the claim: the error rate when one server fails 40% of its requests.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let description = "with one server failing 40% of its requests";
    scenario("partial", description, "fails=40 run_lasts=50", 20, |_| ())
        .run(answer)
        .measure(&ERROR_RATE)
}
