//! The coarse model that judges made-up rollouts agrees with the simulator.

use designs::data_rollout::internal::coarse_regional_fault;
use designs::data_rollout::rules::Staged;
use designs::data_rollout::system::{Fault, System, SystemRun};
use designs::data_rollout::{Answer, Next, Observation, Policy, hours, percent};
use sim::Time;
use std::sync::mpsc::{Receiver, Sender, channel};

/// The smallest region, whose errors hardly show in the fleet's average.
const REGION: usize = 4;
const ERRORS_PERCENT: u64 = 5;
/// As a fraction of the harm. Only the simulator has unrelated restarts here, and a machine that is down does no harm.
const TOLERANCE: f64 = 0.01;

/// The time of a call, the number of updated machines, and the policy's decision.
type Call = (Time, u32, Next);

/// Reports each call to a policy.
struct Spy(Staged, Sender<Call>);

impl Policy for Spy {
    fn next(&mut self, seen: &Observation) -> Next {
        let next = self.0.next(seen);
        self.1.send((seen.since_start, seen.changed.machines, next)).unwrap();
        next
    }
}

fn spy_on(policy: Staged) -> (Answer, Receiver<Call>) {
    let (sender, calls) = channel();
    (Box::new(Spy(policy, sender)), calls)
}

fn assert_models_agree(by_region: bool, passes: bool) {
    let policy = Staged { bake: hours(1), margin: percent(2), by_region, reads: 0 };
    let (spy, calls) = spy_on(policy);
    let coarse = coarse_regional_fault(ERRORS_PERCENT, REGION, spy);
    let coarse_calls: Vec<Call> = calls.try_iter().collect();
    let &(last_call, ..) = coarse_calls.last().expect("the policy is called");

    let fails = ERRORS_PERCENT as f64 / 100.0;
    let fault = Fault { after: Time::ZERO, ramp: Time::ZERO, fails, crashes: false, region: Some(REGION) };
    let system = System { fault: Some(fault), end: hours(4), ..System::default() };
    let (spy, calls) = spy_on(policy);
    let mut run = SystemRun::new(&system, spy, 1);
    // The coarse model counts no harm after the last call.
    run.sim.run_until(last_call);
    let harm = run.outcome().harm;
    let is_stopped = run.finish().outcome().stopped_by_policy;

    assert_eq!((coarse.passes, is_stopped), (passes, passes));
    assert_eq!(calls.try_iter().collect::<Vec<_>>(), coarse_calls);
    assert!(
        (harm - coarse.harm).abs() <= TOLERANCE * harm,
        "{harm} fleet-minutes, but {coarse:?}"
    );
}

#[test]
fn monitoring_each_region_stops_the_fault_after_the_same_harm() {
    assert_models_agree(true, true);
}

#[test]
fn monitoring_the_average_ships_the_fault_after_the_same_harm() {
    assert_models_agree(false, false);
}
