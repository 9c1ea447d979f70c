//! Checks that a verdict, its example and the policy's code agree.

use crate::reports::seconds_behind_rows;
use crate::reports::{failure, quoted_call};
use designs::tenant_isolation::{Answer, Policy, Request, Route, Worker, at_least, at_most, ms, operate, percent};
use judge::Report;
use judge::example::Example;
use sim::secs;

/// Picks the healthy worker with the shorter queue, and rejects if a condition on it and the other worker holds.
struct RejectIf(fn(Worker, Worker) -> bool);

impl Policy for RejectIf {
    fn route(&mut self, &Request { first, second, .. }: &Request) -> Route {
        let (route, best, other) = if !second.up || (first.up && first.in_flight <= second.in_flight) {
            (Route::First, first, second)
        } else {
            (Route::Second, second, first)
        };
        if self.0(best, other) { Route::Reject } else { route }
    }
}

fn shard_cap<const CAP: u32>() -> Answer {
    Box::new(RejectIf(|best, other| {
        best.tenant_in_flight + other.tenant_in_flight >= CAP
    }))
}

fn queue_cap() -> Answer {
    Box::new(RejectIf(|best, _| best.in_flight >= 50))
}

fn any_failure(scenario: operate::Scenario, answer: fn() -> Answer) -> (Report, Example) {
    failure(|| {
        scenario
            .run(answer)
            .success_rate(at_least(percent(100)))
            .assert_passes()
    })
}

#[test]
fn a_tight_cap_is_quoted_as_written_and_shown_by_its_rejection() {
    let worker_cap: fn() -> Answer = || Box::new(RejectIf(|best, _| best.tenant_in_flight >= 2));
    for (answer, cap) in [(worker_cap, 2), (shard_cap::<2>, 2), (shard_cap::<3>, 3)] {
        // The cap rejects requests as soon as the floods begin.
        let mut floods = operate::three_floods();
        floods.spec.system.duration = secs(10);
        let (report, example) = any_failure(floods, answer);
        assert!(report.instead.contains(&format!("only {cap} in flight")), "{report}");
        assert!(quoted_call(&example).text.contains("→ Reject"), "{report}");
    }
}

#[test]
fn a_full_queue_is_shown_by_admitting_the_flood_and_not_by_rejecting_its_victim() {
    let (report, example) = any_failure(operate::three_floods(), queue_cap);
    let call = &quoted_call(&example).text;
    assert!(
        call.contains("new tenant") && call.contains("behind 49 others"),
        "{report}"
    );
    assert!(example.drawings[0].svg.contains("new tenants"));
}

#[test]
fn an_example_has_one_clock_and_counts_what_its_verdict_counts() {
    let (report, example) = any_failure(operate::three_floods(), queue_cap);
    assert_eq!(seconds_behind_rows(&report, "now"), [0.0], "{report}");
    assert!(
        report.observed.contains("succeeded") && example.title.contains("succeeded"),
        "{report}"
    );
    assert!(example.drawings[0].svg.contains("success rate"));
}

#[test]
fn a_soak_example_shows_the_incident_that_the_verdict_describes() {
    let trial = || operate::soak_test().run(queue_cap);
    let (report, example) = failure(|| {
        trial()
            .success_rate_within_capacity(at_least(percent(99)))
            .assert_passes()
    });
    let (incident, _) = report.instead.split_once(", your policy").unwrap();
    let (rate, load) = incident.split_once("sending ").unwrap().1.split_once(" at ").unwrap();
    let is_its_start = |text: &str| text.starts_with(&format!("at {load}")) && text.ends_with(rate);
    assert!(example.events.iter().any(|event| is_its_start(&event.text)), "{report}");
}

#[test]
fn a_latency_example_measures_the_p99_as_its_verdict_does() {
    let (report, example) = failure(|| {
        operate::three_floods()
            .run(queue_cap)
            .p99_latency(at_most(ms(300)))
            .assert_passes()
    });
    let (_, rest) = example
        .events
        .last()
        .unwrap()
        .text
        .split_once("p99 latency is ")
        .unwrap();
    let in_one_run: f64 = rest.split_whitespace().next().unwrap().parse().unwrap();
    assert!((in_one_run / report.objectives[0].value - 1.0).abs() < 0.1, "{report}");
    assert!(example.drawings[0].svg.contains("p99 latency (ms)"));
}
