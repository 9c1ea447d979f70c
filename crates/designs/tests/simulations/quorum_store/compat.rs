//! The names and claims from earlier releases still work.

use designs::quorum_store::internal::REPLAY_TESTS;

#[test]
fn replays_refer_to_tests_that_exist() {
    let tests = include_str!("../../../../../exercises/07-quorum-store/tests/step4_operate.rs");
    for test in REPLAY_TESTS {
        assert!(tests.contains(&format!("fn {test}()")), "{test}");
    }
}
