//! Step 5 · attack: only one of the two policies may recover from the fault.

use designs::retry_storm::attack;
use retry_storm::step5_attack::answer;

#[test]
fn only_one_policy_recovers() {
    attack::run(answer).assert_passes();
}
