//! The coarse model that judges made-up traffic agrees with the simulator.

use designs::tenant_isolation::Answer;
use designs::tenant_isolation::internal::{coarse_flood, rules_with, system_with, timeline};
use designs::tenant_isolation::system::SystemRun;
use sim::secs;

/// The coarse model is one of four fixed shards. At 70% utilisation, its regular tenants send 140 requests/s.
const FLOOD: &str = "layout=fixed utilisation=70 fault=flood count=1 flood=400 duration=10";
const SHARDS: f64 = 4.0;
/// The coarse model's limit on the neighbours' failed requests, as a percentage.
const MAX_FAILED: f64 = 25.0;
const RUNS: u64 = 8;
/// In percentage points. A run judges only 280 requests, which gives the difference between the two models' means a
/// standard error of about 2.
const TOLERANCE: f64 = 6.0;

/// The percentage of the neighbours' requests that fail in the last 2 s of the simulated flood.
fn simulate(policy: Answer, seed: u64) -> f64 {
    let totals = SystemRun::new(&system_with(FLOOD), policy, seed).finish();
    let last_seconds = timeline(&totals).iter().rev().take(2);
    let success_rate = last_seconds.map(|second| second.success_rate().0).sum::<f64>() / 2.0;
    // The timeline covers the whole fleet, but requests fail only in the flooded shard.
    SHARDS * (100.0 - success_rate)
}

fn assert_models_agree(settings: &str, passes: bool) {
    let rules = rules_with(settings);
    let (mut coarse_mean, mut simulated_mean) = (0.0, 0.0);
    for seed in 1..=RUNS {
        let coarse = coarse_flood(400, 140, secs(10), rules.build(), seed);
        let simulated = simulate(rules.build(), seed);
        assert_eq!(
            (coarse.passes, simulated <= MAX_FAILED),
            (passes, passes),
            "seed {seed}: {simulated}% failed, {coarse:?}"
        );
        coarse_mean += coarse.failed.0 / RUNS as f64;
        simulated_mean += simulated / RUNS as f64;
    }
    assert!(
        (coarse_mean - simulated_mean).abs() <= TOLERANCE,
        "{simulated_mean}% failed, but {coarse_mean}% in the coarse model"
    );
}

#[test]
fn a_tenant_limit_contains_a_flood_in_both_models() {
    assert_models_agree("admission=both", true);
}

/// Without any limit, every request would time out, which would hide a difference in capacity.
#[test]
fn a_queue_limit_alone_fails_as_many_of_the_neighbours_requests() {
    assert_models_agree("admission=queue", false);
}
