//! Checks on seeded systems that the availability verdict depends on the system, and not on how it is examined.

use super::losses::downtime;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use system_analyser::{Effort, Outcome, Report};

const SYSTEMS: usize = 10;

/// Descriptions without a latency target, each with the target of a fault that takes one replica or one zone.
fn systems() -> impl Iterator<Item = (String, &'static str)> {
    const ZONES: &str = "shared.zone.count = 3";
    let loss = select(vec![
        ("", "component = 'db', replicas = 1"),
        ("", "component = 'api', replicas = 1"),
        (ZONES, "component = 'db', replicas = 1"),
        (ZONES, "shared = 'zone'"),
    ]);
    let timeout = select(vec!["", "", "call.api.db.timeout = '200 ms'"]);
    let (target, workers) = (select(vec!["99.5%", "99.9%", "99.99%"]), select(vec![4, 8, 200]));
    let system = (loss, timeout, target, workers, 2..5).prop_map(|((zones, lost), timeout, target, workers, replicas)| {
        let text = format!(
            "availability = '{target}'\nload.rate = '30/s'\n{zones}\n{timeout}\n\
             component.api = {{ replicas = 3, concurrency = {workers}, latency = {{ p50 = '20 ms', p99 = '40 ms' }}, calls = 'db' }}\n\
             component.db = {{ kind = 'store', replicas = {replicas}, latency = '5 ms' }}\n"
        );
        (text, lost)
    });
    let mut runner = TestRunner::deterministic();
    (0..SYSTEMS).map(move |_| system.new_tree(&mut runner).unwrap().current())
}

fn outcome(text: &str, within: &str) -> Outcome {
    let system = system_analyser::read(&format!("slo = '99% within {within}'\n{text}")).expect(text);
    downtime(&Report::of(&system, Effort::of(&system, 1).times(0.015)).verdicts()).1
}

#[test]
#[ignore = "slow: simulates many random systems"]
fn declaring_the_loss_of_one_replica_or_zone_changes_no_availability_verdict() {
    let mut seen = Vec::new();
    for (text, lost) in systems() {
        let declared = format!("{text}fault.loss = {{ kind = 'down', {lost} }}");
        let undeclared = outcome(&text, "500 ms");
        assert_eq!(undeclared, outcome(&declared, "500 ms"), "\n{declared}");
        seen.push(undeclared);
    }
    assert!(seen.contains(&Outcome::Met) && seen.contains(&Outcome::Missed));
}

#[test]
#[ignore = "slow: simulates many random systems"]
fn a_stricter_latency_target_never_turns_availability_into_met() {
    let mut unmet = 0;
    for (text, _) in systems() {
        let met = ["2 s", "30 ms", "15 ms"].map(|within| outcome(&text, within) == Outcome::Met);
        assert!(
            met.is_sorted_by(|looser, stricter| looser >= stricter),
            "{met:?}\n{text}"
        );
        unmet += usize::from(!met[0]);
    }
    assert!(unmet > 0, "no verdict could have improved");
}
