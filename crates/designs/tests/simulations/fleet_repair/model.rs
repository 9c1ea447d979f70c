//! The model agrees with sums that can be done by hand.

use design_kit::testing;
use designs::fleet_repair::lab::{LAB, run};
use designs::fleet_repair::minutes;
use designs::fleet_repair::system::Outcome;

#[track_caller]
fn assert_mean_near(settings: &str, measure: fn(&Outcome) -> u32, expected: f64) {
    let mean = f64::from((0..10).map(|seed| measure(&run(settings, seed))).sum::<u32>()) / 10.0;
    assert!(
        (mean - expected).abs() < 0.1 * expected,
        "{settings}: {mean}, but expected {expected}"
    );
}

#[test]
fn batching_changes_nothing() {
    testing::assert_batching_changes_nothing(&LAB, &[], 50);
}

#[test]
fn extreme_knobs_draw() {
    testing::assert_extreme_knobs_draw(&LAB, &[("run_lasts", "1"), ("shards", "200")]);
}

#[test]
fn a_seed_fixes_the_run() {
    assert_eq!(run("", 3), run("", 3));
    assert_ne!(run("", 3), run("", 4));
}

#[test]
fn every_fault_that_outlasts_the_grace_period_causes_a_replacement() {
    let expected = 4.0 + 12.0 + 200.0 * (-5.0_f64 / 3.0).exp();
    assert_mean_near("fault=none run_lasts=24", |run| run.latest().replacements, expected);
}

#[test]
fn a_fractional_rate_limit_holds_on_average() {
    for rate in [0.2, 1.5] {
        let settings = format!("fault=false-alarm rate={rate} shards=0");
        assert_mean_near(&settings, |run| run.latest().replacements, rate * 175.0);
    }
}

#[test]
fn replacing_hung_nodes_loses_the_same_shards_at_any_speed() {
    for settings in ["rate=off", "rate=off at_once=10 run_lasts=8"] {
        assert_mean_near(settings, |run| run.latest().lost, 2_000.0 * 0.6 * 0.6 * 0.6);
    }
}

#[test]
fn a_hang_and_a_bad_update_raise_the_same_alarms() {
    let [hang, update] = ["hang", "bad-update"].map(|fault| run(&format!("policy=off fault={fault}"), 1));
    assert!(
        hang.minutes
            .iter()
            .zip(&update.minutes)
            .all(|(a, b)| a.passing == b.passing)
    );
    assert_eq!((hang.minutes_short(), update.minutes_short()), (180, 0));
}

#[test]
fn reboots_fix_hung_nodes_but_not_dead_ones() {
    let [hung, dead] = ["hang", "dead"].map(|fault| run(&format!("policy=reboot-first rate=off fault={fault}"), 1));
    assert_eq!(hung.recovery, Some(minutes(5 + 6)));
    assert_eq!((hung.latest().replacements, hung.latest().failed_repairs), (0, 0));
    assert_eq!((dead.latest().replacements, dead.latest().failed_repairs), (20, 20));
}
