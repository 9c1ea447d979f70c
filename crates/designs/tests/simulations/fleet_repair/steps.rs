//! The calculate and attack steps. `cargo xtask verify` checks their stored answers.

use design_kit::testing::assert_lab_accepts;
use designs::fleet_repair::attack;
use designs::fleet_repair::{Attack, Time, calculate, lab, minutes, secs};

#[test]
fn formulas_that_count_instead_pass_with_their_conclusions() {
    fn triples(n: f64) -> f64 {
        (0..n as u32).flat_map(|third| 0..third).sum::<u32>().into()
    }
    let down = calculate::nodes_down(|rate, duration, flagged| {
        (0..flagged as u32)
            .filter(|&nth| f64::from(nth) / rate < duration)
            .count() as f64
    });
    let lost = calculate::shards_lost(|shards, nodes, erased| shards * triples(erased) / triples(nodes));
    let batch = calculate::smallest_batch(|broken, duration, grace, deadline| {
        let is_in_time = |limit: &f64| grace + (broken / limit).ceil() * duration <= deadline;
        (1..=200).map(f64::from).find(is_in_time).unwrap()
    });
    for (formula, conclusion) in [
        (down, "keep 60 nodes down"),
        (lost, "erasing 25 loses 3.5"),
        (batch, "120 replacements at once, or 11 reboots"),
    ] {
        let verdict = formula.verdict();
        assert!(verdict.passed && verdict.observed.contains(conclusion), "{verdict:?}");
    }
}

#[test]
fn an_attack_out_of_bounds_is_told_the_limit() {
    let assert_told = |answer: fn() -> Attack, limit: &str| {
        let verdict = attack::run(answer).verdict();
        assert!(!verdict.passed && verdict.observed.contains(limit), "{verdict:?}");
    };
    assert_told(|| Attack { alarms: 0, works_for: minutes(2) }, "between 1 and 120");
    assert_told(|| Attack { alarms: 121, works_for: minutes(2) }, "between 1 and 120");
    assert_told(|| Attack { alarms: 120, works_for: minutes(61) }, "at most 60 min");
    assert_told(|| Attack { alarms: 120, works_for: secs(1) }, "whole number");
    assert_told(|| Attack { alarms: 120, works_for: Time::MAX }, "`works_for`");
}

#[test]
fn one_passed_check_is_enough_and_the_lab_reproduces_it() {
    let report = attack::run(|| Attack { alarms: 70, works_for: minutes(1) }).report();
    assert!(report.verdict.passed, "{:?}", report.verdict);
    let settings = report.scenario.unwrap().lab;
    assert_lab_accepts(&lab::LAB, &settings);
    assert!(lab::run(&settings.knobs.unwrap(), 1).minutes_short() > 150);
}

#[test]
fn a_harmless_attack_is_told_that_the_fleet_never_ran_short() {
    let verdict = attack::run(|| Attack { alarms: 1, works_for: minutes(0) }).verdict();
    assert_eq!(verdict.observed.matches("never fell below").count(), 2, "{verdict:?}");
}

#[test]
fn the_hints_estimate_of_nodes_down_matches_the_simulator() {
    for (alarms, works_for) in [(120, 2), (120, 10), (90, 5)] {
        let settings = format!("policy=budget fault=bad-update nodes={alarms} works_for={works_for} shards=0");
        let down = lab::run(&settings, 1).latest().down();
        assert!(down.abs_diff(alarms - 5 * works_for) <= 8, "{settings}: {down}");
    }
}
