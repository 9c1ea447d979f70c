//! Step 5 · attack: the partition must break only the policy with the smaller margin.

use coast_to_coast_failover::step5_attack::answer;
use designs::coast_to_coast_failover::attack;

#[test]
fn breaks_only_the_policy_with_the_smaller_margin() {
    attack::run(answer).assert_passes();
}
