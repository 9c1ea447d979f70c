//! What an attack on design 05 is told is what became of the cache.

use designs::look_aside_cache::{Attack, attack, secs};

#[test]
fn a_cache_that_stays_down_for_few_users_is_not_said_to_have_had_room() {
    // It stays down in some of the runs.
    let stuck = || Attack { requests_per_second: 1_800.0, lifetime: secs(420), emptied: 3 };
    let well = || Attack { requests_per_second: 500.0, lifetime: secs(100), emptied: 1 };
    let [stuck, well] = [stuck, well].map(|answer| attack::strike(answer).verdict());
    assert!(stuck.instead.ends_with("too few users failed for it"), "{stuck}");
    assert!(well.instead.contains("the rest was enough"), "{well}");
}
