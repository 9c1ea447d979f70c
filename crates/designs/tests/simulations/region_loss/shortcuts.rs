//! Policies that guess the scenario from the utilisation before the loss must fail a scenario that looks the same.

use designs::region_loss::{Answer, Observation, Order, Policy, at_most, operate, percent};

/// A policy that returns the percentage of users to move, and requests the machines that they need.
struct Moves(fn(&Observation) -> f64);

impl Policy for Moves {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order { moved: percent((self.0)(seen)), machines: seen.usual * 1.6 - percent(100) }
    }
}

fn by_headroom(seen: &Observation) -> f64 {
    seen.moved.0 + (95.0 - seen.busy.0) * 0.7
}

#[test]
fn moving_everyone_when_there_is_headroom_fails_with_very_cold_caches() {
    fn answer() -> Answer {
        Box::new(Moves(|seen| {
            if seen.usual < percent(50) {
                100.0
            } else {
                by_headroom(seen)
            }
        }))
    }
    let verdict = |scenario: operate::Scenario| scenario.run(answer).healthy_region_downtime(at_most(0.5)).verdict();
    assert!(verdict(operate::with_high_headroom()).passed);
    let failure = verdict(operate::with_high_headroom_and_very_cold_caches());
    assert_eq!(failure.misconception.as_deref(), Some("a_user_is_a_user"), "{failure}");
}

#[test]
fn waiting_for_machines_when_headroom_is_low_fails_if_none_arrive() {
    fn answer() -> Answer {
        Box::new(Moves(|seen| {
            let waits = seen.usual > percent(70) && seen.machines == percent(0);
            if waits { 0.0 } else { by_headroom(seen) }
        }))
    }
    let trial = operate::with_low_headroom_and_no_machines().run(answer);
    let failure = trial.minutes_lost(at_most(34.0)).verdict();
    assert_eq!(
        failure.misconception.as_deref(),
        Some("machines_will_come"),
        "{failure}"
    );
}

#[test]
fn a_fixed_schedule_fails_in_a_surge_and_the_probe_is_reported_as_a_hypothetical() {
    fn answer() -> Answer {
        Box::new(Moves(|seen| (seen.moved.0 + 3.0).min(75.0)))
    }
    let verdict = |scenario: operate::Scenario| scenario.run(answer).healthy_region_downtime(at_most(0.5)).verdict();
    assert!(verdict(operate::without_machines()).passed);
    let failure = verdict(operate::with_a_traffic_surge());
    assert_eq!(failure.misconception.as_deref(), Some("slow_is_safe"), "{failure}");
    assert!(failure.instead.contains("Even if utilisation were"), "{failure}");
}
