//! Step 4 · attack: the update must defeat the first controller, but not the second.

use designs::fleet_repair::attack;
use fleet_repair::step4_attack::answer;

#[test]
fn only_the_first_controller_runs_short_of_nodes() {
    attack::run(answer).assert_passes();
}
