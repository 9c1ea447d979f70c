//! The calculate and attack steps. `cargo xtask verify` checks their stored answers.

use design_kit::testing::assert_lab_accepts;
use designs::live_migration::attack;
use designs::live_migration::{Attack, Time, calculate, hours, lab, minutes, secs};

#[test]
fn correct_formulas_pass_with_their_conclusions() {
    let catch_up = calculate::catch_up_time(|copy_time, writes, apply| copy_time / (apply / writes - 1.0).max(0.0));
    let backlog = calculate::largest_backlog(|retry_for, overhead, apply| retry_for * apply - overhead * apply);
    let price = calculate::break_even(|saving, writes, share, pass_time| 2.0 * saving / writes / share / pass_time);
    for (formula, conclusion) in [
        (catch_up, "20 h to catch up at 1,000 writes/s, and 140 h"),
        (backlog, "a backlog of 12,000"),
        (price, "under $0.11"),
    ] {
        let verdict = formula.verdict();
        assert!(verdict.passed && verdict.observed.contains(conclusion), "{verdict:?}");
    }
}

fn attack(import_rate: u32, rollback_after: Time) -> Attack {
    Attack { import_rate, rollback_after }
}

#[track_caller]
fn assert_told(answer: fn() -> Attack, words: &str) {
    let verdict = attack::run(answer).verdict();
    let feedback = format!("{} {}", verdict.observed, verdict.instead);
    assert!(!verdict.passed && feedback.contains(words), "{verdict:?}");
}

#[test]
fn an_attack_out_of_bounds_is_told_the_limit() {
    assert_told(|| attack(99, minutes(17)), "between 100 and 2,000");
    assert_told(|| attack(2_001, minutes(17)), "between 100 and 2,000");
    assert_told(|| attack(2_000, secs(59)), "between 1 minute and 24 hours");
    assert_told(|| attack(2_000, Time::MAX), "between 1 minute and 24 hours");
}

#[test]
fn the_orders_time_is_blamed_only_if_another_would_pass() {
    assert_told(|| attack(100, minutes(1)), "whenever the rollback is ordered");
    assert_told(|| attack(1_200, hours(24)), "whenever the rollback is ordered");
    assert_told(|| attack(1_300, minutes(1)), "the order stopped the import");
    assert_told(|| attack(1_300, hours(24)), "the import ended after 25.6 min");
    assert!(attack::run(|| attack(1_300, minutes(26))).verdict().passed);
}

#[test]
fn a_passing_attack_is_told_its_result_and_the_lab_reproduces_it() {
    let report = attack::run(|| attack(1_999, secs(1_000))).report();
    let verdict = &report.verdict;
    assert!(
        verdict.passed && verdict.observed.contains("took 50 min"),
        "{verdict:?}"
    );
    let settings = report.scenario.unwrap().lab;
    assert_lab_accepts(&lab::LAB, &settings);
    assert!(lab::run(&settings.knobs.unwrap()).rollback_time() > Some(minutes(49)));
}
