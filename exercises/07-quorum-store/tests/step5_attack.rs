//! Step 5 · attack: the history must be linearizable only with blocking read repair.

use designs::quorum_store::attack;
use quorum_store::step5_attack::answer;

#[test]
fn only_blocking_read_repair_is_linearizable() {
    attack::run(answer).assert_passes();
}
