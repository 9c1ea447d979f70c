//! Tests recovery by route, collapses without a fault, and the evidence for blaming retries.

use super::advice::{edited, precise_review, without_advice};
use super::output::{document, number};
use super::verdicts::{assert_says, fixture, inject};
use super::{effort, system, tiny_effort};
use system_analyser::parameters::Tunable;
use system_analyser::recovery::{Recovery, Subject};
use system_analyser::steady_state::SteadyState;
use system_analyser::{Comparison, Depth, Effort, Mark, Outcome, Report, System};

#[test]
fn a_small_route_that_stays_down_is_not_a_recovery() {
    // Three attempts make 60 requests/s, and payments can serve 38. Its full queue outlasts the timeout.
    let system = fixture("stuck-route", "");
    for seed in 1..=3 {
        let impact = inject(&system, seed);
        assert_eq!(impact.recovery, Recovery::Never);
        assert_eq!(
            impact.subjects[1..],
            [
                (Subject::Route(0), Recovery::After(0.0)),
                (Subject::Route(1), Recovery::Never)
            ]
        );
    }
    assert!(
        inject(&system.with("component.payments.queue_limit", 10.0), 1)
            .recovery
            .recovers()
    );
}

#[test]
fn a_small_share_of_requests_that_stays_down_is_found_without_routes() {
    let components = r#"[component]
        web = { replicas = 2, concurrency = 2000, latency = "10 ms", calls = "payments" }
        payments = { replicas = 1, concurrency = 2, queue_limit = 128, latency = "50 ms" }
        [call]
        web.payments = { share = "4%", timeout = "1 s", attempts = 3 }
        [fault]
        hang = { component = "payments", kind = "frozen", duration = "10 s" }"#;
    assert_eq!(
        inject(&system("99.9% within 1 s", 500.0, components), 1).recovery,
        Recovery::Never
    );
}

/// The `stuck-route` fixture with the same checkout traffic and less browsing, which makes a whole review cheaper.
fn stuck_route(fault_slo: &str) -> System {
    let fault = format!("[fault.hang]\n{fault_slo}");
    let edits = [
        ("500 per", "100 per"),
        ("96%", "80%"),
        ("4%", "20%"),
        ("[fault.hang]", &fault),
    ];
    edited("stuck-route", &edits)
}

#[test]
fn the_summary_names_the_route_the_cause_and_a_fix() {
    let review = precise_review(&stuck_route(""));
    let [.., risk, change] = &review.summary[..] else {
        panic!()
    };
    assert!(
        risk.finding
            .text
            .ends_with("route checkout does not recover, because of retries from web to payments."),
        "{risk:?}"
    );
    assert!(change.finding.text.starts_with("Set `retry_budget"), "{change:?}");
    let markdown = review.markdown();
    let order = ["**Latency:**", "**Best change:**", "Your fault “hang”", "## 1. SLO"];
    assert!(order.map(|text| markdown.find(text).expect(text)).is_sorted());
}

#[test]
fn a_route_that_misses_a_pooled_fault_slo_gets_only_a_warning() {
    let review = without_advice(&stuck_route("slo = \"70% within 1 s\""));
    assert_eq!(review.verdicts.last().unwrap().outcome, Outcome::Met);
    assert!(
        matches!(&review.warnings[..], [only] if only.starts_with("Route checkout during “hang”")),
        "{:?}",
        review.warnings
    );
}

#[test]
fn a_system_that_collapses_is_measured_while_it_is_healthy() {
    let document = document(&fixture("frequent-collapse", ""));
    assert!(number(&document["on_time"]["value"]) > 0.995 && number(&document["collapse"]["on_time"]) < 0.05);
    // Nine requests/s each hold one of three workers for 170 ms.
    super::near(number(&document["components"][2]["utilisation"]["value"]), 0.51, 0.05);
    assert_eq!(document["slos"][0]["outcome"], "inconclusive");
    assert!(
        document["summary"]
            .as_array()
            .unwrap()
            .iter()
            .find(|line| line["label"] == "Worst risk")
            .unwrap()["text"]
            .to_string()
            .contains("retries from web to pricing")
    );
    assert_eq!(
        document["faults"].as_array().unwrap().last().unwrap()["recovery"]["outcome"],
        "does_not_recover"
    );
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn a_rare_collapse_is_found_on_every_seed() {
    let system = fixture("rare-collapse", "");
    for seed in 1..=4 {
        let steady = SteadyState::of(&system, Effort::of(&system, seed));
        assert!(
            steady.collapse().is_some() && steady.on_time.share > 0.999,
            "seed {seed}"
        );
    }
}

#[test]
fn retries_are_blamed_only_if_the_system_is_healthy_without_them() {
    for (web, is_storm) in [
        // Retrying the errors takes utilisation from 90% to over 100%.
        ("latency = '36 ms'\nerror_rate = '20%'\nconcurrency = 4", true),
        ("latency = '3 s'\nconcurrency = 5000", false),
    ] {
        let components =
            format!("[component.web]\nreplicas = 1\n{web}\n[call.users.web]\ntimeout = '1 s'\nattempts = 3");
        let system = system("99% within 1 s", 100.0, &components);
        let [slo, ..] = Report::without_faults(&system, effort(&system)).sections();
        let expected = Mark::Bad(if is_storm { "RETRY STORM" } else { "MISSED" });
        assert_eq!(slo.findings.last().unwrap().mark, Some(expected), "{slo:?}");
    }
}

#[test]
fn a_fault_at_the_tipping_point_gets_no_confident_verdict() {
    // The freeze leaves a backlog of about one timeout, so chance decides whether retries take over.
    let components = "[component.web]\nreplicas = 1\nconcurrency = 1\nlatency = '50 ms'\n\
        [call.users.web]\ntimeout = '2 s'\nattempts = 4\n[fault.f]\ncomponent = 'web'\nkind = 'frozen'\nduration = '3 s'";
    let recovery = inject(&system("99% within 1 s", 10.0, components), 1).recovery;
    assert!(matches!(recovery, Recovery::Sometimes { .. }), "{recovery:?}");
}

#[test]
fn the_system_that_recovers_is_ahead() {
    let broken = stuck_route("");
    let key = "route.checkout.call.web.payments.attempts";
    let comparison = Comparison::of(
        [&broken, &broken.with(key, 1.0)],
        tiny_effort(&broken),
        Depth::Quick,
        |_| {},
        |_| {},
    )
    .unwrap();
    assert_says(
        &comparison.ranking,
        "(the second) is ahead: it is the only one that recovers after payments is frozen",
    );
    assert!(
        comparison.rows.contains(&[key, "3", "1"].map(String::from)),
        "{:?}",
        comparison.rows
    );
}
