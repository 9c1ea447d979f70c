//! The coarse model that judges made-up rollouts agrees with the simulator.

use designs::data_rollout::internal::{coarse_harm, coarse_verdict};
use designs::data_rollout::rules::Staged;
use designs::data_rollout::system::{Fault, System, SystemRun};
use designs::data_rollout::{Answer, Next, Observation, Percent, Policy, hours, minutes};
use sim::Time;
use std::sync::mpsc::{Receiver, Sender, channel};

/// Errors in the smallest region, which hardly show in the fleet's average.
const REGIONAL: Fault = Fault { after: Time::ZERO, ramp: Time::ZERO, fails: 0.05, crashes: false, region: Some(4) };
const LEAK: Fault = Fault { after: hours(3), ramp: minutes(30), fails: 1.0, crashes: false, region: None };
const HOURLY: Staged = Staged { bake: hours(1), margin: Percent(2.0), by_region: true, reads: 0 };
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

fn with(fault: Fault) -> System {
    System { fault: Some(fault), end: hours(8), ..System::default() }
}

#[track_caller]
fn assert_close(coarse: f64, simulated: f64) {
    assert!(
        (simulated - coarse).abs() <= TOLERANCE * simulated,
        "{simulated} fleet-minutes, but {coarse} in the coarse model"
    );
}

/// Compares the calls, the harm until the last one, and the harm in all. Returns whether the policy keeps the rules,
/// and whether it stops the change.
#[track_caller]
fn compare_models(system: &System, policy: Staged) -> (bool, bool) {
    let (spy, calls) = spy_on(policy);
    let coarse = coarse_verdict(system, spy);
    let coarse_calls: Vec<Call> = calls.try_iter().collect();
    let &(last_call, ..) = coarse_calls.last().expect("the policy is called");

    let (spy, calls) = spy_on(policy);
    let mut run = SystemRun::new(system, spy, 1);
    run.sim.run_until(last_call);
    assert_close(coarse.harm, run.outcome().harm);
    let outcome = run.into_outcome();
    assert_eq!(calls.try_iter().collect::<Vec<_>>(), coarse_calls);
    assert!(outcome.harm > 0.0);
    assert_close(coarse_harm(system, Box::new(policy)), outcome.harm);
    (coarse.passes, outcome.stopped_by_policy)
}

#[test]
fn monitoring_each_region_stops_the_fault_after_the_same_harm() {
    assert_eq!(compare_models(&with(REGIONAL), HOURLY), (true, true));
}

#[test]
fn monitoring_the_average_ships_the_fault_after_the_same_harm() {
    let policy = Staged { by_region: false, ..HOURLY };
    assert_eq!(compare_models(&with(REGIONAL), policy), (false, false));
}

#[test]
fn a_leak_does_the_same_harm_until_its_first_check_and_during_the_rollback() {
    let policy = Staged { bake: hours(4), ..HOURLY };
    assert_eq!(compare_models(&with(LEAK), policy), (true, true));
}

/// No call sees this leak, so no decision breaks a rule. The scenario with a slow leak rejects such short bakes.
#[test]
fn a_leak_that_outlasts_the_rollout_does_the_same_harm_until_the_engineer_stops_it() {
    assert_eq!(compare_models(&with(LEAK), HOURLY), (true, false));
}

#[test]
fn errors_that_begin_in_the_last_stage_or_after_it_do_the_same_harm() {
    for (read_from, is_stopped) in [(minutes(135), true), (hours(5), false)] {
        let system = System { read_from, ..with(REGIONAL) };
        assert_eq!(compare_models(&system, HOURLY), (true, is_stopped));
    }
}
