//! The names and claims from earlier releases still work.

use designs::retry_storm::internal::REPLAY_TESTS;

#[test]
fn every_replay_test_exists() {
    let source = include_str!("../../../../../exercises/04-retry-storm/tests/step4_operate.rs");
    for (_, test) in REPLAY_TESTS {
        assert!(source.contains(&format!("fn {test}()")), "{test}");
    }
}
