//! Step 3 · operate: tests the router's policy against each kind of tenant, and in a soak test.

use designs::tenant_isolation::{at_least, at_most, ms, operate, percent};
use tenant_isolation::step3_operate::answer;

#[test]
fn serves_the_daily_peak() {
    operate::steady_state()
        .run(answer)
        .success_rate(at_least(percent(99.5)))
        .tenants_missing_slo(at_most(percent(0.2)))
        .p99_latency(at_most(ms(500)))
        .assert_passes();
}

#[test]
fn contains_a_poison_tenant() {
    operate::poison_tenant()
        .run(answer)
        .crashed_workers(at_most(2.6))
        .success_rate(at_least(percent(95)))
        .starved_tenants(at_most(0.2))
        .assert_passes();
}

#[test]
fn contains_poison_at_record_load() {
    operate::poison_at_record_load()
        .run(answer)
        .crashed_workers(at_most(2.6))
        .success_rate(at_least(percent(72)))
        .starved_tenants(at_most(0.5))
        .assert_passes();
}

#[test]
fn contains_three_floods() {
    operate::three_floods()
        .run(answer)
        .success_rate(at_least(percent(99)))
        .tenants_missing_slo(at_most(percent(7)))
        .p99_latency(at_most(ms(900)))
        .new_tenant_goodput(at_least(40.0))
        .starved_tenants(at_most(0.2))
        .assert_passes();
}

#[test]
fn allows_an_import_at_night() {
    operate::night_import()
        .run(answer)
        .new_tenant_success_rate(at_least(percent(97)))
        .success_rate(at_least(percent(99.5)))
        .tenants_missing_slo(at_most(percent(0.2)))
        .assert_passes();
}

#[test]
fn survives_a_soak_test() {
    operate::soak_test()
        .run(answer)
        .success_rate_within_capacity(at_least(percent(99)))
        .crash_shortfall(at_most(3.0))
        .new_tenant_goodput(at_least(20.0))
        .degraded_tenants(at_most(percent(0.2)))
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 14/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
