//! Step 4 · attack: only one of the two policies may miss its target under the fault.

use designs::front_door::attack;
use front_door::step4_attack::answer;

#[test]
fn breaks_only_the_policy_that_counts_errors() {
    attack::run(answer).assert_passes();
}
