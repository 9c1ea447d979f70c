//! Step 5 · attack: the slowdown must break one of the two designs, but not the other.

use designs::fan_out_search::attack;
use fan_out_search::step5_attack::answer;

#[test]
fn breaks_only_the_design_without_a_budget() {
    attack::run(answer).assert_passes();
}
