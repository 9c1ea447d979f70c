//! Checks that the verdict on an attack describes what happened to the cache.

use designs::look_aside_cache::{Attack, attack, secs};

#[test]
fn a_cache_that_stays_down_in_some_runs_is_not_reported_as_having_headroom() {
    let stuck = || Attack { requests_per_second: 1_800.0, lifetime: secs(420), emptied: 3 };
    let healthy = || Attack { requests_per_second: 500.0, lifetime: secs(100), emptied: 1 };
    let [stuck, healthy] = [stuck, healthy].map(|answer| attack::run(answer).verdict());
    assert!(stuck.instead.ends_with("depends on the seed"), "{stuck}");
    assert!(healthy.instead.contains("left enough headroom"), "{healthy}");
}

#[test]
fn an_attack_with_too_few_cold_nodes_is_not_pointed_at_the_ttl() {
    let answer = || Attack { requests_per_second: 2_000.0, lifetime: secs(300), emptied: 1 };
    let verdict = attack::run(answer).verdict();
    assert!(verdict.instead.contains("one cold node"), "{verdict}");
    assert!(verdict.ask.contains("go to the cold nodes"), "{verdict}");
}
