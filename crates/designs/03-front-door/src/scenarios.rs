//! The scenarios that test a learner's weights.

use crate::lab::system_with;
use crate::misconceptions;
use crate::policy::Answer;
use crate::system::{Fault, System};
use crate::trial::Measured;
use design_kit::experiment::ScenarioSpec;
use sim::{Time, ms, secs};

/// A scenario in which weights are tested.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

/// When a fault begins. It is offset from the whole seconds at which weights are updated.
const FAULT_START: Time = ms(5_300);

/// The system for lab settings, measured from the second `from` to the end.
pub(crate) fn system(knobs: &str, from: u64) -> System {
    let mut system = system_with(knobs);
    system.judged.0 = secs(from);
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
    scenario("ordinary", "in steady state", "fault=none", 5, |s| s.errors = 0.01)
}

/// One server fails every request in 1 ms, starting at 5.3 s.
pub fn one_fails_fast() -> Scenario {
    scenario("fast", "with one server failing fast", "run_lasts=60", 5, |_| ())
}

/// One server hangs and never responds, starting at 5.3 s.
pub fn one_hangs() -> Scenario {
    scenario("silent", "with one hung server", "fault=silent run_lasts=60", 5, |_| ())
}

/// Eight servers take twice as long as usual throughout the run, but return no errors.
pub fn eight_are_slow() -> Scenario {
    let (description, knobs) = (
        "with eight slow servers",
        "fault=slow broken=8 times_slower=2 run_lasts=40",
    );
    scenario("slow", description, knobs, 10, |s| s.faults[0].from = Time::ZERO)
}

/// Half of the servers fail every request in 1 ms, starting at 5.3 s. Their health checks are red.
pub fn half_of_them_fail() -> Scenario {
    let (description, knobs) = ("with half of the servers failing", "broken=10 run_lasts=40");
    scenario("half", description, knobs, 10, |s| s.check_sees = true)
}

/// A shared dependency fails 30% of requests on every server. All health checks are red.
pub fn all_share_a_fault() -> Scenario {
    let (description, knobs) = ("with a fault shared by all servers", "broken=20 fails=30 run_lasts=40");
    scenario("shared", description, knobs, 10, |s| s.check_sees = true)
}

/// Nine servers fail for 7 s each and then recover, starting 4 s apart. Measured after the last one has recovered.
pub fn rolling_restart() -> Scenario {
    let (description, knobs) = ("after a rolling restart of nine servers", "fault_lasts=7 run_lasts=65");
    scenario("restarts", description, knobs, 50, |s| {
        let restart = |k: u32| Fault { first: k, from: FAULT_START + secs(4) * u64::from(k), ..s.faults[0] };
        s.faults = (0..9).map(restart).collect();
    })
}

#[cfg(test)]
pub(crate) fn all_scenarios() -> Vec<Scenario> {
    vec![
        steady_state(),
        one_fails_fast(),
        one_hangs(),
        eight_are_slow(),
        half_of_them_fail(),
        all_share_a_fault(),
        rolling_restart(),
    ]
}
