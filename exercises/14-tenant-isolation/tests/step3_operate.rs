//! Step 3 · operate: tests the router's policy against each kind of tenant, and in a soak test.

use designs::tenant_isolation::{at_least, at_most, ms, operate, percent};
use tenant_isolation::step3_operate::answer;

/// No fault, at 85% utilisation. Each tenant's SLO is a success rate of 99%.
#[test]
fn serves_the_daily_peak() {
    operate::steady_state()
        .run(answer)
        .success_rate(at_least(percent(99.5)))
        .tenants_missing_slo(at_most(percent(0.2)))
        .p99_latency(at_most(ms(500)))
        .assert_passes();
}

/// One poison tenant, at 70% utilisation. A tenant is starved if it keeps a healthy worker, but
/// fewer than 40% of its requests succeed.
#[test]
fn contains_a_poison_tenant() {
    operate::poison_tenant()
        .run(answer)
        .crashed_workers(at_most(2.6))
        .success_rate(at_least(percent(95)))
        .starved_tenants(at_most(0.2))
        .assert_passes();
}

/// One poison tenant, at a record 95% utilisation.
#[test]
fn contains_poison_at_record_load() {
    operate::poison_at_record_load()
        .run(answer)
        .crashed_workers(at_most(2.6))
        .success_rate(at_least(percent(72)))
        .starved_tenants(at_most(0.5))
        .assert_passes();
}

/// Three new tenants send 400 requests/s each for up to a minute, at 70% utilisation.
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

/// A new tenant imports data at 100 requests/s, at 40% utilisation.
#[test]
fn allows_an_import_at_night() {
    operate::night_import()
        .run(answer)
        .new_tenant_success_rate(at_least(percent(97)))
        .success_rate(at_least(percent(99.5)))
        .tenants_missing_slo(at_most(percent(0.2)))
        .assert_passes();
}

/// One router handles 12 crashes, poison tenants and floods of different sizes, an hour apart. The
/// shortfall is measured against what the surviving workers could serve. A tenant is degraded below
/// 95% success.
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

/// Made-up traffic: floods, poison and overload last up to 30 hours, imports up to six minutes, and
/// some follow many earlier incidents, or 40,000 ordinary requests. A flooding tenant gets some
/// service every minute. Within an hour of the end, the tenant must be served like any other, even
/// if a worker is busy or down. After a first flood of up to a minute, lightly loaded workers must
/// serve it within 10 s.
#[test]
fn contains_and_forgives_a_tenant() {
    operate::made_up_traffic().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 14/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
