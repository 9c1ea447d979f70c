//! Step 4 · attack: the fault must get past the plan with equal stages, but not the other plan.

use data_rollout::step4_attack::answer;
use designs::data_rollout::attack;

#[test]
fn equal_stages_let_it_through_and_a_long_first_stage_stops_it() {
    attack::run(answer).assert_passes();
}
