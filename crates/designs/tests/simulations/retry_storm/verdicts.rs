//! Checks the wording of verdicts that could mislead learners, and rules that no stored answer exercises.

use super::scaled_down;
use designs::retry_storm::system::{System, SystemRun};
use designs::retry_storm::{Answer, Attack, Gate, Next, Observation, Policy, attack, operate};
use judge::{at_least, at_most, percent};
use sim::{Time, ms, secs};

#[test]
fn an_attack_that_drains_too_slowly_is_told_so() {
    let answer = || Attack { requests_per_second: 400.0, capacity_left: percent(0), lasting: ms(1_350) };
    let v = attack::run(answer).verdict();
    assert!(
        !v.passed && v.instead.contains("the backlog drains, but too slowly"),
        "{v}"
    );
    assert!(v.instead.contains("20 attempts/s of headroom"), "{v}");
}

/// A policy that always makes the same decisions.
struct Constant(Gate, Next);

impl Policy for Constant {
    fn may_send(&mut self, _: &Observation) -> Gate {
        self.0
    }

    fn on_failure(&mut self, _: &Observation) -> Next {
        self.1
    }
}

#[test]
fn rejecting_everything_is_not_blamed_on_a_circuit_breaker() {
    let answer = || -> Answer { Box::new(Constant(Gate::Reject, Next::GiveUp)) };
    let trial = operate::some_attempts_lost().run(answer);
    let v = trial.success_rate(at_least(percent(99.5))).verdict();
    assert!(
        v.misconception.is_none() && v.instead.contains("100.0% of requests were rejected locally"),
        "{v}"
    );
}

#[test]
fn a_retry_is_sent_within_30_s() {
    let system = System { failing: 1.0, rate: 20.0, end: secs(40), ..System::default() };
    let mut policy = || -> Answer { Box::new(Constant(Gate::Send, Next::Retry(Time::MAX))) };
    let totals = SystemRun::new(&system, &mut policy, 1).finish().totals();
    assert_eq!(totals.span(Time::ZERO, secs(30)).retries, 0);
    assert!(totals.span(secs(30), secs(40)).retries > 100);
}

/// Keeps to a retry budget, except at moderate request rates.
struct NoBudgetOffPeak;

impl Policy for NoBudgetOffPeak {
    fn on_failure(&mut self, seen: &Observation) -> Next {
        let within_budget = seen.tries < 3 && seen.process.retries < seen.process.first_tries / 10 + 2;
        let is_off_peak = (20..100).contains(&seen.process.first_tries) && seen.now > secs(5);
        if within_budget || is_off_peak {
            return Next::Retry(ms(100).scale(seen.random));
        }
        Next::GiveUp
    }
}

#[test]
fn a_policy_with_no_budget_off_peak_causes_a_retry_storm() {
    let trial = scaled_down(operate::stall_off_peak()).run(|| -> Answer { Box::new(NoBudgetOffPeak) });
    let v = trial.recovery_time(at_most(secs(140))).verdict();
    assert_eq!(v.misconception.as_deref(), Some("endless"), "{v}");
}
