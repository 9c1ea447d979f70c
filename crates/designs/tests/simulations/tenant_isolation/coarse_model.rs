//! The coarse model that judges made-up traffic agrees with the simulator.

use designs::tenant_isolation::internal::{Rules, coarse_outcome, rules_with, system_with, timeline};
use designs::tenant_isolation::system::{self, System, SystemRun};

/// The coarse model is one of four fixed shards.
const SHARDS: f64 = 4.0;
const RUNS: u64 = 32;

struct Fault {
    settings: &'static str,
    /// The percentage of the requests that the coarse model judges which failed in the simulator.
    failed: fn(&System, Rules, u64) -> f64,
    /// The most by which the two models' means may differ, in percentage points. Long queues vary the most.
    tolerance: f64,
}

const FLOOD: Fault =
    Fault { settings: "utilisation=70 fault=flood flood=400", failed: in_last_seconds, tolerance: 4.0 };
const IMPORT: Fault = Fault {
    settings: "utilisation=20 fault=flood flood=100",
    failed: |system, rules, seed| {
        100.0
            - SystemRun::new(system, rules.build(), seed)
                .finish()
                .new
                .success_rate()
                .0
    },
    tolerance: 2.0,
};
const OVERLOAD: Fault = Fault { settings: "utilisation=70 fault=hardware", failed: in_last_seconds, tolerance: 12.0 };

/// The percentage of the shard's regular requests that failed in the last 2 s.
fn in_last_seconds(system: &System, rules: Rules, seed: u64) -> f64 {
    let in_fleet = |system: &System| {
        let totals = SystemRun::new(system, rules.build(), seed).finish();
        let last_seconds = timeline(&totals).iter().rev().take(2);
        100.0 - last_seconds.map(|second| second.success_rate().0).sum::<f64>() / 2.0
    };
    // The timeline covers the whole fleet, and a tight limit also rejects requests in the shards that have no fault.
    SHARDS * in_fleet(system) - (SHARDS - 1.0) * in_fleet(&System { fault: system::Fault::None, ..*system })
}

/// Compares the share of requests that fail, and returns the number of runs in which the coarse model passes the policy.
fn passes_in_agreement(fault: &Fault, policy: &str) -> u64 {
    let system = system_with(&format!("layout=fixed count=1 duration=10 {}", fault.settings));
    let rules = rules_with(policy);
    let (mut coarse_mean, mut simulated_mean, mut passes) = (0.0, 0.0, 0);
    for seed in 1..=RUNS {
        let coarse = coarse_outcome(&system, rules.build(), seed);
        passes += u64::from(coarse.passes);
        coarse_mean += coarse.failed.0 / RUNS as f64;
        simulated_mean += (fault.failed)(&system, rules, seed) / RUNS as f64;
    }
    assert!(
        (coarse_mean - simulated_mean).abs() <= fault.tolerance,
        "{simulated_mean}% failed, but {coarse_mean}% in the coarse model"
    );
    passes
}

#[test]
fn a_tenant_limit_contains_a_flood_in_both_models() {
    assert_eq!(passes_in_agreement(&FLOOD, "admission=both"), RUNS);
}

/// Without any limit, every request would time out, which would hide a difference in capacity.
#[test]
fn a_queue_limit_alone_fails_as_many_of_the_neighbours_requests() {
    assert_eq!(passes_in_agreement(&FLOOD, "admission=queue"), 0);
}

#[test]
fn a_tight_tenant_limit_throttles_an_import_in_both_models() {
    assert_eq!(passes_in_agreement(&IMPORT, "admission=both tenant_limit=2"), 0);
    assert_eq!(passes_in_agreement(&IMPORT, "admission=both tenant_limit=8"), RUNS);
}

#[test]
fn a_tight_tenant_limit_rejects_as_many_of_the_neighbours_requests() {
    assert_eq!(passes_in_agreement(&FLOOD, "admission=both tenant_limit=1"), RUNS);
}

#[test]
fn a_long_queue_wastes_as_much_of_an_overloaded_worker() {
    // This queue takes as long as the timeout, so chance decides.
    assert!(passes_in_agreement(&OVERLOAD, "admission=queue queue_limit=100") < RUNS);
    assert_eq!(passes_in_agreement(&OVERLOAD, "admission=queue"), RUNS);
}
