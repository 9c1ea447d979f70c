//! Step 4 · attack: the settings must be harmless in steady state but prevent recovery.

use look_aside_cache::step4_attack::answer;

#[test]
fn only_the_cache_without_a_limit_stays_down() {
    designs::look_aside_cache::attack::run(answer).assert_passes();
}
