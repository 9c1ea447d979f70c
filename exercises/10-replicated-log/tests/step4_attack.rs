//! Step 4 · attack: the faults must cause data loss under only one of two election policies.

use replicated_log::step4_attack::answer;

#[test]
fn only_one_of_two_logs_keeps_its_records() {
    designs::replicated_log::attack::run(answer).assert_passes();
}
