//! Step 3 · operate: tests the router with four workloads, during and after a crash, and over many incidents.

use designs::llm_serving::{at_least, at_most, operate, percent};
use llm_serving::step3_operate::answer;

/// No fault, at 12 requests/s, starting from empty caches. A tenant is starved if fewer than 10% of
/// its requests are on time. A rejection is early if no replica has a queue. The share of
/// all requests that are rejected is measured too, but has no limit.
#[test]
fn serves_a_healthy_fleet() {
    operate::healthy_fleet()
        .run(answer)
        .on_time(at_least(percent(95)))
        .miss_rate(at_most(percent(15)))
        .starved_tenants(at_most(0.5))
        .early_rejections(at_most(percent(1)))
        .measure_rejections()
        .assert_passes();
}

/// One tenant sends 40% of the 12 requests/s.
#[test]
fn serves_a_hot_tenant() {
    operate::hot_tenant()
        .run(answer)
        .on_time(at_least(percent(95)))
        .miss_rate(at_most(percent(15)))
        .starved_tenants(at_most(0.5))
        .early_rejections(at_most(percent(1)))
        .assert_passes();
}

/// Prefixes have only 250 tokens, at 30 requests/s.
#[test]
fn serves_short_prompts() {
    operate::short_prompts()
        .run(answer)
        .on_time(at_least(percent(90)))
        .starved_tenants(at_most(0.5))
        .early_rejections(at_most(percent(2)))
        .assert_passes();
}

/// Three replicas are down for five minutes, at 12 requests/s. A request is late if it is admitted,
/// but its first token takes more than 2 s.
#[test]
fn keeps_serving_after_a_crash() {
    operate::replicas_crash()
        .run(answer)
        .on_time(at_least(percent(60)))
        .late(at_most(percent(8)))
        .starved_tenants(at_most(2.0))
        .early_rejections(at_most(percent(2)))
        .measure_rejections()
        .assert_passes();
}

/// The same crash, measured from one minute after the replicas return.
#[test]
fn recovers_when_replicas_return() {
    operate::replicas_return()
        .run(answer)
        .on_time(at_least(percent(95)))
        .miss_rate(at_most(percent(15)))
        .starved_tenants(at_most(0.5))
        .early_rejections(at_most(percent(1)))
        .assert_passes();
}

/// All replicas are healthy, and the load surges to 20 requests/s.
#[test]
fn keeps_serving_in_a_surge() {
    operate::traffic_surge()
        .run(answer)
        .on_time(at_least(percent(60)))
        .late(at_most(percent(8)))
        .starved_tenants(at_most(2.0))
        .early_rejections(at_most(percent(2)))
        .assert_passes();
}

/// One router handles 18 incidents in a row: 1 to 7 crashed replicas, a tenant with up to 70% of
/// the traffic, 10 to 1,000 tenants, prefixes of up to 12,000 tokens, or 4 to 30 requests/s. The
/// worst one counts. The shortfall is how far the share on time falls below the reference
/// solution's.
#[test]
fn survives_a_soak_test() {
    operate::soak_test()
        .run(answer)
        .on_time_within_capacity(at_least(percent(90)))
        .overload_shortfall(at_most(12.0))
        .assert_passes();
}

/// Made-up incidents: up to 18 crashes, surges or hot tenants in a row, of varying size and length.
/// Once they end, requests must be on time again, with few misses and few early rejections.
#[test]
fn recovers_from_repeated_incidents() {
    operate::made_up_incidents().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 13/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
