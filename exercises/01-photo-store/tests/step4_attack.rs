//! Step 4 · attack: the workload must make the 4 GB design miss its SLO, but not the 32 GB design.

use designs::photo_store::attack;
use photo_store::step4_attack::answer;

#[test]
fn breaks_only_the_design_with_less_memory() {
    attack::run(answer).assert_passes();
}
