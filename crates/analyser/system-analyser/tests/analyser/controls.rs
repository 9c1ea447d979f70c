//! Checks the analysis of rate limits, pools, parallelism, circuit breakers and standbys against closed forms and the
//! simulation.

use super::verdicts::{MET, MISSED, assert_says, downtime, report};
use super::{effort, near, steady};
use system_analyser::availability::{self, OUTAGE};
use system_analyser::faults::FaultImpact;
use system_analyser::flow::{self, Flow};
use system_analyser::overload::{Limit, Overload};
use system_analyser::parameters::Tunable;
use system_analyser::propagation::breaker_opens_after;
use system_analyser::{Report, Section, System};

/// Two replicas with 20 workers each, which never fail and call `dep` 100 times a second.
fn web_calling(web: &str, rest: &str) -> System {
    system_analyser::read(&format!(
        r#"
        slo = "99% within 500 ms"
        availability = "99.9%"
        load.rate = "100/s"
        component.web = {{ {web} replicas = 2, concurrency = 20, latency = "5 ms", availability = "100%", calls = "dep" }}
        {rest}"#
    ))
    .unwrap()
}

/// A dependency with a mean latency of 20 ms that is down 1% of the time.
fn third_party(call: &str) -> System {
    let dep = r#"component.dep = { kind = "third party", latency = "20 ms", availability = "99%" }"#;
    web_calling("", &format!("{dep}\ncall.web.dep = {{ {call} }}"))
}

fn steady_report(system: &System) -> [Section; 6] {
    Report::without_faults(system, effort(system)).sections()
}

#[test]
fn a_rate_limit_rejects_the_excess_and_protects_what_is_behind_it() {
    // The store could handle 80 requests/s, so it would be overloaded without the limit.
    let system = web_calling(
        r#"rate_limit = "60/s","#,
        r#"component.dep = { kind = "store", replicas = 1, concurrency = 1, latency = "12.5 ms", availability = "100%" }"#,
    );
    let limits: Vec<_> = Overload::all(&system).iter().map(|one| one.limit).collect();
    assert_eq!(limits, [Limit::Rate(60.0)]);
    near(flow::utilisation(&system, false)[1], 0.75, 0.005);
    near(downtime(&system), 0.4, 1e-9);
    let simulated = steady(&system);
    near(simulated.utilisation[1], 0.75, 0.03);
    near(simulated.success_rate().share, 0.6, 0.02);
    assert_says(&steady_report(&system)[0], "so it rejects about 40 requests/s");
}

#[test]
fn a_rejected_request_makes_none_of_its_later_calls() {
    let system = system_analyser::read(
        r#"
        slo = "99% within 1 s"
        load.rate = "100/s"
        component.web = { replicas = 1, concurrency = 100, latency = "1 ms", calls = ["auth", "db"] }
        component.auth = { kind = "third party", latency = "1 ms", rate_limit = "60/s" }
        component.db = { kind = "store", replicas = 1, concurrency = 1, latency = "12.5 ms" }"#,
    )
    .unwrap();
    near(flow::visits(&system)[2], 0.6, 1e-9);
    let simulated = steady(&system);
    near(simulated.utilisation[2], 0.75, 0.03);
    near(simulated.on_time.share, 0.6, 0.02);
}

#[test]
fn a_pool_is_the_bottleneck_by_littles_law() {
    // The calls hold 100 × 0.02 connections on average.
    assert_says(
        &steady_report(&third_party("pool = 2"))[2],
        "the connection pool from web to dep, at 50% peak utilisation",
    );
    let system = third_party(r#"pool = 1, pool_timeout = "200 ms""#).with("load.rate", 150.0);
    assert_says(&steady_report(&system)[0], "That requires 3 connections");
    near(Overload::all(&system)[0].excess(), 1.0 / 3.0, 0.01);
    near(steady(&system).success_rate().share, 2.0 / 3.0, 0.03);
}

#[test]
fn bounded_parallelism_lies_between_its_bound_and_its_estimate() {
    // Ten exponential calls on three slots take 7/3 of a mean until the last one starts, then 1/3 + 1/2 + 1.
    let system = third_party("count = 10, parallelism = 3");
    let workers = |means: f64| 100.0 * (0.005 + means * 0.02) / 40.0;
    near(steady(&system).utilisation[0], workers(7.0 / 3.0 + 11.0 / 6.0), 0.03);
    near(flow::utilisation(&system, false)[0], workers(10.0 / 3.0), 0.005);
    near(flow::utilisation(&system, true)[0], workers(4.0), 0.005);
}

#[test]
fn an_asynchronous_call_adds_load_but_holds_no_worker_and_costs_no_availability() {
    let system = third_party("async = true");
    near(flow::visits(&system)[1], 1.0, 1e-9);
    near(flow::hold_time(&system, true)[0], 0.005, 0.005);
    assert!(downtime(&system) < 1e-12);
    assert_says(&report(&system)[4], "dep 100%");
}

#[test]
fn a_circuit_breaker_limits_a_hang_to_the_time_it_takes_to_open() {
    let optional = r#"optional = true, timeout = "1 s""#;
    near(downtime(&third_party(optional)), 0.01, 1e-6);
    let fault = r#"fault.f = { component = "dep", kind = "frozen", duration = "100 s" }"#;
    let dep = r#"component.dep = { kind = "third party", latency = "20 ms", availability = "99%" }"#;
    let system = web_calling(
        "",
        &format!("{dep}\n{fault}\ncall.web.dep = {{ {optional}, circuit_breaker = true }}"),
    );
    // One timeout, and then one window.
    assert_eq!(breaker_opens_after(&system, &Flow::of(&system), 1), Some(11.0));
    near(downtime(&system), 0.01 * 11.0 / OUTAGE, 1e-6);
    let late = 1.0
        - FaultImpact::of(&system, &system.faults[0], effort(&system))
            .during
            .share();
    assert!((0.05..0.11).contains(&late), "{late}");
}

#[test]
fn a_circuit_breaker_that_sees_too_few_timeouts_is_no_protection() {
    // Each replica's 20 workers time out once every 10 s.
    let system = third_party(r#"optional = true, timeout = "10 s", circuit_breaker = { min_calls = 100 }"#);
    near(downtime(&system), 0.01, 1e-6);
    let [.., faults, availability] = report(&system);
    assert_says(&faults, "A hang does not open the circuit breaker for dep");
    assert_eq!(availability.findings[0].mark, MISSED);
}

#[test]
fn a_bulkhead_keeps_an_optional_dependency_optional() {
    let system = third_party(r#"optional = true, timeout = "5 s", pool = 5, pool_timeout = "0 s""#);
    assert!(downtime(&system) < 1e-12);
    let [.., faults, availability] = report(&system);
    // Only the ten calls that get a connection every 5 s are late.
    assert_says(&faults, "dep 9");
    assert_eq!(availability.findings[0].mark, MET);
}

/// A primary that is down 1% of the time, and a standby that takes over after 90 s.
fn primary_and_standby(extra: &str) -> System {
    let dep = r#"kind = "store", latency = "2 ms", availability = "99%", price = "$300 a month""#;
    web_calling(
        "",
        &format!("component.dep = {{ {dep}, standbys = 1, failover_time = \"90 s\" }}\n{extra}"),
    )
}

#[test]
fn a_standby_is_paid_for_and_shortens_each_outage_to_the_failover_time() {
    let system = primary_and_standby(
        r#"fault.crash = { component = "dep", kind = "down", duration = "6 min" }
        fault.errors = { component = "dep", kind = "failing" }"#,
    );
    let crash = FaultImpact::of(&system, &system.faults[0], effort(&system));
    near(crash.during.share(), 1.0 - 90.0 / 360.0, 0.02);
    near(flow::monthly(&system), 600.0, 1e-9);
    // Either both are down, or only the primary is and the failover is still in progress.
    let failing_over = 0.01 * 0.99 * 90.0 / OUTAGE;
    near(downtime(&system), 0.01 * 0.01 + failing_over, 1e-6);
    near(availability::of(&system, &[0.0; 2]).failover, failing_over, 1e-6);
    let [_, _, cost, _, faults, _] = report(&system);
    assert_says(&cost, "Idle standbys account for $300");
    assert_says(&faults, "Failover: the primary of dep is down for 3 min.");
    assert_says(&faults, "A standby of dep takes over after 90 s");
    assert_says(&faults, "dep does not fail over, because it still responds");
}

#[test]
fn a_standby_only_survives_the_loss_of_a_zone_that_it_is_not_in() {
    for (zones, expected) in [(1, 0.001), (2, 0.001 * 0.001 + 0.001 * 0.999 * 90.0 / OUTAGE)] {
        let zone = format!(r#"shared.zone = {{ components = ["dep"], count = {zones}, availability = "99.9%" }}"#);
        let system = primary_and_standby(&zone).with("component.dep.availability", 1.0);
        near(downtime(&system), expected, 0.001);
    }
}
