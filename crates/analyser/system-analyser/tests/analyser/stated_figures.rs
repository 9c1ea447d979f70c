//! Figures mean what their sources mean by them: a daily total is an average, and a provider's SLA covers the service.

use super::verdicts::downtime;
use super::{near, system, tiny_effort};
use system_analyser::parameters::Tunable;
use system_analyser::{Outcome, Report, flow, read};

#[test]
fn a_rate_over_a_day_or_more_is_an_average() {
    let with = |rest: &str| {
        let texts = "kind = 'third party', latency = '30 ms', price = '$2.50 per million requests'";
        read(&format!(
            "slo = '99% within 1 s'\ncomponent.texts = {{ {texts}, rate_limit = '8,640,000 a day' }}\n{rest}"
        ))
        .unwrap()
    };
    near(flow::monthly(&with("load.rate = '40 million a month'")), 100.0, 1e-9);
    for (rates, peak) in [
        ("load.rate = '8.64 million a day'", 300.0),
        ("load.rate = '60.48M/week'", 300.0),
        ("load.rate = '86,400 orders per 24 h'", 3.0),
        ("load.rate = '600 rpm'", 10.0),
        ("load.rate = '3,600 an hour'", 1.0),
        ("route.a.rate = '86400/day'\nroute.b.rate = '1/s'", 4.0),
        (
            "load.rate = '2/s'\nroute.a.rate = '86400/day'\nroute.b.rate = '86400/day'",
            6.0,
        ),
    ] {
        let system = with(&format!("load.peak_to_mean = 3\n{rates}"));
        near(system.load.per_s, peak, 1e-9);
        near(system.components[0].rate_limit.unwrap().per_s, 100.0, 1e-9);
    }
    for (spike, factor) in [("1M", 1.0), ("1.5M", 1.0), ("3M", 1.5)] {
        let system = with(&format!(
            "load.rate = '1M a day'\nfault.sale = {{ kind = 'spike', rate = '{spike} a day' }}"
        ));
        near(system.faults[0].kind.load_factor(), factor, 1e-9);
    }
}

#[test]
fn an_availability_without_replicas_is_that_of_the_whole_service() {
    let with = |orders: &str| {
        let components = format!(
            "[component]\nweb = {{ replicas = 3, latency = '10 ms', availability = '100%', calls = ['orders'] }}\n\
             orders = {{ latency = '5 ms', availability = '99.95%', {orders} }}\n\
             [call.web.orders]\ntimeout = '200 ms'\nattempts = 2"
        );
        system("99% within 500 ms", 20.0, &components.replace("; ", " }\nworker = { "))
    };
    for orders in [
        "kind = 'store', shards = 4",
        "kind = 'queue', consumer = 'worker'; replicas = 2, latency = '1 ms'",
    ] {
        near(downtime(&with(orders)), 0.0005, 1e-6);
        let parameters = with(orders).parameters();
        assert!(parameters.iter().all(|one| one.key != "component.orders.replicas"));
    }
    assert!(downtime(&with("kind = 'store', replicas = 3")) < 1e-6);
    let mut managed = with("kind = 'store'");
    managed.availability_target = Some(0.9999);
    let verdict = &Report::of(&managed, tiny_effort(&managed)).verdicts()[1];
    assert_eq!(verdict.outcome, Outcome::Missed);
    near(1.0 - verdict.measured.unwrap(), 0.0005, 0.01);
}
