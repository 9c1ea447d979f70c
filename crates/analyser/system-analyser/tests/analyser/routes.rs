//! Checks the analysis of systems with routes against closed forms and the simulation.

use super::verdicts::{assert_says, fault_review, report};
use super::{effort, near, steady};
use system_analyser::{Mark, Outcome, Report, Scope, System, Verdict, availability, flow};

/// 80 requests/s read the catalogue six times, and 20 requests/s call the payment provider.
fn shop(extra: &str) -> System {
    let text = r#"
        slo = "99% within 1 s"
        load.rate = "100/s"
        component.web = { replicas = 1, concurrency = 20, latency.mean = "10 ms", availability = "100%" }
        component.catalogue = { replicas = 1, concurrency = 20, latency.mean = "5 ms", availability = "99.9%" }
        component.payment = { kind = "third party", latency.mean = "100 ms", availability = "99%", price = "$0.01 per request" }
        route.browse.share = "80%"
        route.browse.component.web.calls = "catalogue"
        route.browse.call.web.catalogue.count = 6
        route.buy.share = "20%"
        route.buy.component.web = { calls = "payment", latency.mean = "50 ms" }
    "#;
    system_analyser::read(&format!("{text}{extra}")).unwrap()
}

/// Two routes that share nothing. Each component's latency is exponential with a mean of 10 ms.
fn separate(shares: [&str; 2], second_concurrency: u32) -> System {
    let [first, second] = shares;
    system_analyser::read(&format!(
        r#"
        load.rate = "400/s"
        component.a = {{ replicas = 1, concurrency = 1000, latency.mean = "10 ms" }}
        component.b = {{ replicas = 1, concurrency = {second_concurrency}, latency.mean = "10 ms" }}
        route.strict = {{ share = "{first}", entry = "a", slo = "99% within 30 ms" }}
        route.relaxed = {{ share = "{second}", entry = "b", slo = "99% within 60 ms" }}
        "#
    ))
    .unwrap()
}

fn verdicts(system: &System) -> Vec<Verdict> {
    Report::without_faults(system, effort(system)).verdicts()
}

#[test]
fn load_utilisation_and_cost_are_weighted_by_route() {
    let system = shop("");
    let (visits, calculated, simulated) = (
        flow::visits(&system),
        flow::utilisation(&system, true),
        steady(&system).utilisation,
    );
    // A browse request holds a web worker for 10 + 6 × 5 ms, and a purchase for 50 + 100 ms.
    for (p, calls, workers) in [(0, 1.0, 80.0 * 0.04 + 20.0 * 0.15), (1, 4.8, 480.0 * 0.005)] {
        near(visits[p], calls, 1e-9);
        near(calculated[p], workers / 20.0, 0.005);
        near(simulated[p], workers / 20.0, 0.03);
    }
    // The mean load is half of the peak by default.
    near(flow::monthly(&system), 10.0 * 730.0 * 3_600.0 * 0.01, 1e-9);
}

#[test]
fn a_route_is_only_as_available_as_the_components_that_it_calls() {
    let result = availability::of(&shop(""), &[0.0; 3]);
    near(1.0 - result.routes[0], 0.001, 1e-6);
    near(1.0 - result.routes[1], 0.01, 1e-6);
    near(1.0 - result.up, 0.8 * 0.001 + 0.2 * 0.01, 1e-6);
}

#[test]
fn each_route_is_judged_on_its_own_slo() {
    let all = verdicts(&separate(["50%", "50%"], 1_000));
    let expected = [("strict", 3.0, Outcome::Missed), ("relaxed", 6.0, Outcome::Met)];
    assert_eq!(all.len(), expected.len());
    for (verdict, (name, means, outcome)) in all.iter().zip(expected) {
        assert_eq!(
            (verdict.scope, &*verdict.name, verdict.outcome),
            (Scope::Route, name, outcome)
        );
        let (low, high) = verdict.interval.unwrap();
        assert!((low..high).contains(&(1.0 - libm::exp(-means))), "{verdict:?}");
    }
}

#[test]
fn a_route_with_too_few_requests_gets_no_verdict() {
    let system = separate(["99.999%", "0.001%"], 1_000);
    let all = Report::without_faults(&system, effort(&system).times(0.1)).verdicts();
    assert_eq!(all[1].outcome, Outcome::Inconclusive);
}

#[test]
fn overload_on_one_route_leaves_another_alone() {
    // One worker handles 100 of the second route's 200 requests/s.
    let system = separate(["50%", "50%"], 1);
    let report = Report::without_faults(&system, effort(&system));
    let all = report.verdicts();
    near(all[0].measured.unwrap(), 1.0 - libm::exp(-3.0), 0.01);
    assert_eq!(all[1].measured, Some(0.0));
    let tails = &report.sections()[3];
    assert!(tails.findings[0].text.contains("p99") && tails.findings[1].text.contains("no steady state"));
}

#[test]
fn a_hang_that_takes_another_routes_workers_is_flagged_until_a_bulkhead_contains_it() {
    // Purchases that each wait for 5 s need 100 of the 20 workers.
    let faults = &report(&shop(r#"call.web.payment.timeout = "5 s""#))[4];
    assert_says(faults, "A hang in payment also breaks the SLO of route browse");
    assert_eq!(
        faults.findings.last().unwrap().mark,
        Some(Mark::Bad("HIDDEN HARD DEPENDENCY"))
    );

    let contained = shop(r#"call.web.payment = { timeout = "5 s", pool = 10, pool_timeout = "0 s" }"#);
    let faults = super::verdicts::text(&report(&contained)[4]);
    assert!(
        faults.contains("payment 8") && !faults.contains("A hang in payment"),
        "{faults}"
    );
}

#[test]
fn a_fault_with_the_routes_own_slos_has_a_verdict_for_each() {
    let system = shop(r#"fault.outage = { component = "payment", kind = "failing", slo = true }"#);
    let all = fault_review(&system, effort(&system)).review.verdicts;
    let during: Vec<_> = all.iter().map(|one| (one.label(), one.outcome)).collect();
    assert_eq!(
        during,
        [
            ("route browse during fault outage".into(), Outcome::Met),
            ("route buy during fault outage".into(), Outcome::Missed)
        ]
    );
}

#[test]
fn a_spike_on_one_route_is_compared_with_the_capacity_that_all_routes_share() {
    // Browsing needs 3.2 of web's 20 workers, and four times the purchases need 12.
    let system = shop(r#"fault.sale = { kind = "spike", route = "buy", factor = 4 }"#);
    assert_says(
        &report(&system)[4],
        "(80 requests/s) for 20 s. That load is 76% of the capacity of web.",
    );
}
