//! Step 4 · attack: after the outage, FIFO must meet the delivery target and LIFO must miss it.

use backlogged_pipeline::step4_attack::answer;

#[test]
fn only_lifo_misses_the_target() {
    designs::backlogged_pipeline::attack::run(answer).assert_passes();
}
