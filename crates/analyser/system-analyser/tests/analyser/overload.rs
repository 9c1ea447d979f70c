//! Systems whose load exceeds a component's capacity. Each expected value is derived independently.

use super::near;
use super::verdicts::{MET, MISSED, assert_says, downtime, fixture, report, web_calling};
use system_analyser::overload::Overload;
use system_analyser::parameters::Tunable;
use system_analyser::{Mark, Report, against};

#[test]
fn overload_misses_the_slo_and_reports_the_growth_of_the_backlog() {
    let system = fixture("overload", "");
    let sections = report(&system);
    assert_eq!(sections[0].findings[0].mark, MISSED);
    assert_says(
        &sections[0],
        "requires 1.2 workers, and it has 1. The backlog grows by about 20 requests/s",
    );
    assert_says(&sections[3], "no steady state");
    assert_eq!(downtime(&system), 1.0);
    near(downtime(&fixture("overload", "queue_limit = 10")), 1.0 / 6.0, 0.01);
    let larger = system.with("component.a.concurrency", 4.0);
    let (_, ranking) = against(&larger, &system, super::effort(&system).times(0.05)).unwrap();
    assert_says(&ranking, "(the first) is ahead");
}

#[test]
fn overload_too_slight_to_show_in_a_run_misses_only_the_slo_that_it_affects() {
    let system = fixture("stalled-consumer", "").with("load.rate", 1_005.0);
    let marks: Vec<_> = report(&system)[0].findings.iter().map(|finding| finding.mark).collect();
    assert_eq!(marks, [MET, MISSED, Some(Mark::Bad("OVERLOADED"))]);
}

#[test]
fn overload_is_found_behind_a_timeout_a_cache_and_a_quorum() {
    for (rest, expected) in [
        (
            r#"component.dep = { kind = "third party", latency = "245 ms" }
            call.web.dep.timeout = "5 s""#,
            "That requires 25 workers, and it has 20. The backlog grows by about 20 requests/s",
        ),
        (
            r#"component.dep = { kind = "cache", backend = "db", hit_rate = "80%", latency = "1 ms" }
            component.db = { kind = "store", replicas = 1, concurrency = 1, latency = "100 ms" }"#,
            "That requires 2 workers, and it has 1. The backlog grows by about 10 requests/s",
        ),
        (
            r#"component.dep = { kind = "store", replicas = 3, concurrency = 1, latency = "15 ms" }
            call.web.dep.quorum = "majority""#,
            "That requires 4.5 workers, and it has 3. The backlog grows by about 100 requests/s",
        ),
    ] {
        let system = web_calling(rest);
        let [slo, .., availability] = Report::of(&system, super::effort(&system)).sections();
        assert_eq!([slo.findings[0].mark, availability.findings[0].mark], [MISSED; 2]);
        assert_says(&slo, expected);
        assert_says(&availability, "Under sustained overload, availability is 0%.");
    }
}

#[test]
fn a_short_timeout_or_load_shedding_keeps_the_caller_from_overload() {
    for (dep, timeout) in [("", "100 ms"), ("queue_limit = 0,", "5 s")] {
        let system = web_calling(&format!(
            r#"component.dep = {{ replicas = 1, concurrency = 2, {dep} latency = "1 s" }}
            call.web.dep = {{ timeout = "{timeout}", optional = true }}"#
        ));
        let overloaded: Vec<_> = Overload::all(&system)
            .iter()
            .map(|overload| overload.component)
            .collect();
        assert_eq!(overloaded, [1]);
    }
}
