//! Step 4 · operate: the policy must hide rare errors and let the dependency recover from a fault.

use designs::retry_storm::{at_least, at_most, operate, percent, secs};
use retry_storm::step4_operate::answer;

/// 2% of attempts are lost, at 400 requests/s. The retry rate is retries as a percentage of
/// requests. A request counts as rejected if no attempt is sent for it.
#[test]
fn masks_lost_attempts() {
    operate::some_attempts_lost()
        .run(answer)
        .success_rate(at_least(percent(99.5)))
        .latency_p99(at_most(secs(2)))
        .retry_rate(at_most(percent(5)))
        .worst_window_success_rate(at_least(percent(99)))
        .rejected_after_warm_up(at_most(percent(0.1)))
        .assert_passes();
}

/// The dependency stalls for 10 s, at 400 requests/s. Recovery time runs from the end of the fault
/// until the success rate stays at 99% in every 5 s window. Peak amplification is attempts sent per
/// incoming request, in the worst 5 s.
#[test]
fn recovers_from_a_stall() {
    operate::dependency_stalls()
        .run(answer)
        .recovery_time(at_most(secs(140)))
        .peak_amplification(at_most(2.5))
        .assert_passes();
}

/// The dependency runs at 70% capacity for 20 s, at 400 requests/s. The success rate also covers
/// the next 90 s.
#[test]
fn recovers_from_a_slowdown() {
    operate::dependency_slows_down()
        .run(answer)
        .success_rate(at_least(percent(25)))
        .peak_amplification(at_most(2.5))
        .recovery_time(at_most(secs(80)))
        .assert_passes();
}

/// Each process gets one request every 5 s, and 5% of attempts are lost.
#[test]
fn retries_in_a_quiet_process() {
    operate::quiet_processes()
        .run(answer)
        .success_rate(at_least(percent(98)))
        .retry_rate(at_most(percent(15)))
        .latency_p99(at_most(secs(3)))
        .assert_passes();
}

/// One of the ten shards fails every attempt immediately, at 400 requests/s. Healthy requests are
/// those for the other nine.
#[test]
fn does_no_harm_when_one_shard_is_dead() {
    operate::one_shard_dead()
        .run(answer)
        .healthy_requests_rejected(at_most(percent(5)))
        .success_rate(at_least(percent(85)))
        .retry_rate(at_most(percent(50)))
        .assert_passes();
}

/// 20% of attempts fail immediately, at 400 requests/s.
#[test]
fn helps_while_errors_persist() {
    operate::errors_persist()
        .run(answer)
        .success_rate(at_least(percent(83.5)))
        .retry_rate(at_most(percent(80)))
        .assert_passes();
}

/// 90% of attempts fail immediately for 30 s, at 400 requests/s. 2% are lost throughout.
#[test]
fn limits_the_load_in_an_error_burst() {
    operate::error_burst()
        .run(answer)
        .peak_amplification(at_most(2.5))
        .recovery_time(at_most(secs(80)))
        .assert_passes();
}

/// The dependency stalls for 10 s, at 80 requests/s.
#[test]
fn recovers_from_an_off_peak_stall() {
    operate::stall_off_peak()
        .run(answer)
        .recovery_time(at_most(secs(140)))
        .peak_amplification(at_most(6.0))
        .assert_passes();
}

/// Made-up errors, stalls, slowdowns and shard outages in one process. They vary in size, start
/// after up to a day, and recur; errors and outages last up to a day, or 30 minutes without
/// skipping time. During each, the load stays limited, retries still help, and the healthy shards
/// are still served. Afterwards, the queue must drain, and the policy must serve every shard and
/// hide lost attempts again. It has over an hour for that, in case it has a long cool-down. It must
/// also keep hiding lost attempts through a day with one request every 5 s.
#[test]
fn handles_late_and_long_faults() {
    operate::late_and_long_faults().run(answer).assert_passes();
}

/// Checkout: each request that fails is a lost sale.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_checkout() {
    operate::errors_persist()
        .run(answer)
        .success_rate(at_least(percent(97)))
        .without_tolerance()
        .assert_passes();
}

/// Platform: it owns the dependency and pays for every call, so it caps retries as a percentage of
/// requests.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_platform() {
    operate::errors_persist()
        .run(answer)
        .retry_rate(at_most(percent(9)))
        .without_tolerance()
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 04/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
