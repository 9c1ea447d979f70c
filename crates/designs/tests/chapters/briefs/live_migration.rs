//! Design 19. Its requirements exist only as limits in the exercise's tests, so they are read from that source.

use super::{gives_exactly, in_hours, in_minutes, limit, split_by_scenario};
use designs::live_migration::lab::{run, system_with};
use designs::live_migration::operate::{self, Scenario};
use designs::live_migration::system::{
    CONNECTION_LIFETIME, DEPLOY_DURATION, NORMAL_LAG, RETRY_FOR, ROWS, SERVERS, TTL,
};
use designs::live_migration::{DESIGN, Step, hours};

const TESTS: &str = include_str!("../../../../../exercises/19-live-migration/tests/step3_operate.rs");

#[test]
fn every_given_matches_the_model_or_the_exercise() {
    let system = system_with("");
    let (pause, dual) = (run("policy=pause"), run("policy=dual"));
    // Open transactions start to drain when the source is blocked, which is the step before `Drain`.
    let block = pause.duration_of(|step| matches!(step, Step::Block(_))).unwrap();
    let drain = pause.duration_of(|step| step == Step::Drain).unwrap();
    let during_copy = pause.at(hours(1));
    let fault_duration = |scenario: Scenario| scenario.spec.system.fault_duration.as_secs();
    let rollback_after = |scenario: Scenario| in_hours(scenario.spec.system.rollback_after.unwrap());
    let (busy_tests, other_tests) = split_by_scenario(TESTS, "heavy_traffic");
    let simulated = [
        ("rows", ROWS),
        ("writes", system.write_rate),
        ("copy", system.copy_rate),
        ("apply", system.apply_rate),
        ("lag", NORMAL_LAG),
        ("servers", SERVERS as f64),
        ("ttl", TTL.as_secs()),
        ("lifetime", in_minutes(CONNECTION_LIFETIME)),
        ("retry", RETRY_FOR.as_secs()),
        ("drain", (block + drain).as_secs()),
        ("deploy", in_minutes(DEPLOY_DURATION)),
        ("second_fails", 1.0 / system.second_write_fails),
        ("dual_latency", dual.latest().latency_ms - pause.latest().latency_ms),
        ("price", during_copy.cost / in_hours(during_copy.at)),
        ("fault_lasts", fault_duration(operate::long_transaction())),
        ("fault_lasts", fault_duration(operate::replication_stall())),
        ("fault_lasts", fault_duration(operate::rollback_with_stall())),
        ("reversible", rollback_after(operate::rollback())),
        ("reversible", rollback_after(operate::rollback_with_stall())),
        ("rollback_within", limit(TESTS, "rollback_time", "at_most(minutes(")),
        ("max_failed", limit(TESTS, "failed_writes", "at_most(")),
        ("max_pause", limit(TESTS, "total_pause", "at_most(secs(")),
        ("budget", limit(&other_tests, "cost", "at_most(")),
        ("busy_writes", operate::heavy_traffic().spec.system.write_rate),
        ("busy_budget", limit(&busy_tests, "cost", "at_most(")),
    ];
    gives_exactly(&DESIGN, &simulated);
}
