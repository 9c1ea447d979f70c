//! The names and claims from earlier releases still work.

use designs::front_door::internal::REPLAY_TESTS;

#[test]
fn every_replay_test_exists_in_the_exercise() {
    let source = include_str!("../../../../../exercises/03-front-door/tests/step3_operate.rs");
    for (_, test) in REPLAY_TESTS {
        assert!(source.contains(&format!("fn {test}(")), "{test}");
    }
}
