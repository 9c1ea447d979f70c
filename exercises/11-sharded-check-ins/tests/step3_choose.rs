//! Step 3 · choose: each service must meet the SLO without adding a third shard too early.

use designs::sharded_check_ins::{at_least, at_most, choose, percent};
use sharded_check_ins::step3_choose::answer;

/// 85 days of check-ins. A request succeeds if it gets a response within 1 s, and the third shard
/// is paid for from the day of the alert. Peak memory demand, which has no limit, is the fullest
/// shard's largest size as a percentage of its memory.
#[test]
fn the_check_ins_meet_the_slo() {
    choose::check_ins()
        .run(answer)
        .success_rate(at_least(percent(99.9)))
        .third_shard_days(at_most(28.0))
        .measure_peak_memory()
        .assert_passes();
}

/// 80 days of orders, 40% of them for one shop.
#[test]
fn the_orders_meet_the_slo_with_a_large_shop() {
    choose::orders_with_a_large_shop()
        .run(answer)
        .success_rate(at_least(percent(99.9)))
        .third_shard_days(at_most(46.0))
        .assert_passes();
}

/// 80 days of orders, spread evenly over small shops.
#[test]
fn the_orders_meet_the_slo_with_small_shops() {
    choose::orders_of_small_shops()
        .run(answer)
        .success_rate(at_least(percent(99.9)))
        .third_shard_days(at_most(24.0))
        .assert_passes();
}

/// 15 days of meter readings.
#[test]
fn the_meters_meet_the_slo() {
    choose::meters()
        .run(answer)
        .success_rate(at_least(percent(99.9)))
        .shards_queried(at_most(1.3))
        .third_shard_days(at_most(13.0))
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 11/choose` runs this after you commit a prediction"]
fn measures_the_claim() {
    choose::claim(answer).record();
}
