//! The model agrees with arithmetic.

use design_kit::testing;
use designs::live_migration::lab::{LAB, run};
use designs::live_migration::system::Ending;

#[track_caller]
fn assert_near(actual: f64, expected: f64) {
    assert!(
        (actual / expected - 1.0).abs() < 0.02,
        "{actual} is not near {expected}"
    );
}

#[test]
fn batching_changes_nothing() {
    testing::assert_batching_changes_nothing(&LAB, &[("writes", "200"), ("keep", "1")], 50);
}

#[test]
fn replication_catches_up_at_its_spare_capacity() {
    for (writes, hours) in [(500, 15.0), (1_000, 30.0), (1_400, 150.0)] {
        let outcome = run(&format!("policy=pause writes={writes}"));
        assert_near(outcome.moved_at().unwrap().as_secs(), hours * 3_600.0);
        assert_near(outcome.latest().cost, 20.0 * (hours + 24.0));
    }
    assert_eq!(run("policy=pause writes=1500").ending, Some(Ending::Stuck));
}

#[test]
fn a_connection_outlives_the_dns_change_by_half_its_lifetime() {
    assert_near(run("policy=dns").latest().missing(), 1_000.0 * 900.0);
    assert_near(
        run("policy=pause disconnect=no").latest().failed,
        1_000.0 * (900.0 + 6.0 - 20.0),
    );
}

#[test]
fn a_repair_pass_misses_half_of_the_writes_that_fail_during_it() {
    for passes in [1, 3] {
        assert_near(
            run(&format!("policy=dual passes={passes}")).latest().missing(),
            0.1 * 36_000.0 / 2.0,
        );
    }
}

#[test]
fn a_rollback_loses_the_writes_that_were_not_replicated_back() {
    assert_near(run("policy=pause rollback=60 reverse=no").latest().missing(), 3.6e6);
    for fault in ["none", "worker", "transaction", "stall"] {
        let outcome = run(&format!("policy=pause rollback=60 fault={fault}"));
        assert!(outcome.rollback_time().is_some(), "{fault}");
        assert_eq!(
            (outcome.latest().missing(), outcome.latest().failed),
            (0.0, 0.0),
            "{fault}"
        );
    }
}

#[test]
fn a_run_says_why_it_could_not_finish() {
    assert_eq!(run("policy=pause timeout=2").ending, Some(Ending::GaveUp));
    assert_eq!(run("policy=pause keep=1 rollback=61").ending, Some(Ending::NoWayBack));
    assert_eq!(run("policy=pause keep=1 rollback=60").ending, Some(Ending::Completed));
}

#[test]
fn the_last_late_write_is_recorded_when_it_arrives() {
    let outcome = run("policy=dns");
    let just_after = outcome.at(outcome.moved_at().unwrap() + sim::secs(1));
    assert_eq!(just_after.missing(), outcome.peak_missing());
}
