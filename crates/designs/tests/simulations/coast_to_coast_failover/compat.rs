//! The names and claims from earlier releases still work.

mod choose {
    use designs::coast_to_coast_failover::internal::CHOOSE_REPLAY_TESTS;

    #[test]
    fn replays_refer_to_tests_that_exist() {
        let tests = include_str!("../../../../../exercises/08-coast-to-coast-failover/tests/step3_choose.rs");
        for (_, test) in CHOOSE_REPLAY_TESTS {
            assert!(tests.contains(&format!("fn {test}()")), "{test}");
        }
    }
}

mod operate {
    use designs::coast_to_coast_failover::internal::OPERATE_REPLAY_TESTS;

    #[test]
    fn replays_refer_to_tests_that_exist() {
        let tests = include_str!("../../../../../exercises/08-coast-to-coast-failover/tests/step4_operate.rs");
        for (_, test) in OPERATE_REPLAY_TESTS {
            assert!(tests.contains(&format!("fn {test}()")), "{test}");
        }
    }
}
