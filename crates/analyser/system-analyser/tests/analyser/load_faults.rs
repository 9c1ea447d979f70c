//! Checks what the report says about load faults and fault SLOs against fluid models and closed forms.

use super::verdicts::{assert_says, fault_review, inject, report};
use super::{effort, near};
use system_analyser::faults::{Backlog, Drain, FaultImpact};
use system_analyser::parameters::Tunable;
use system_analyser::{Effort, Outcome, System, Verdict};

/// A service that can handle 200 requests/s and receives 100.
fn half_busy(web: &str, fault: &str) -> System {
    system_analyser::read(&format!(
        r#"
        slo = "99% within 1 s"
        load.rate = "100/s"
        component.web = {{ {web} replicas = 2, concurrency = 4, latency = "40 ms" }}
        call.users.web.timeout = "1 h"
        fault.f = {{ {fault} }}"#
    ))
    .unwrap()
}

fn fault_verdict(system: &System) -> Verdict {
    fault_review(system, effort(system)).review.verdicts.remove(0)
}

#[test]
fn the_backlog_is_the_area_between_load_and_capacity() {
    // The ramp exceeds capacity for its last 40 s, by up to 200 requests/s.
    for (kind, area) in [("spike", 200.0 * 60.0), ("ramp", 200.0 * 40.0 / 2.0)] {
        let system = half_busy("", &format!(r#"kind = "{kind}", factor = 4, duration = "60 s""#));
        let Backlog { peak, drain, .. } = inject(&system, 1).effects.backlog.unwrap();
        near(peak, area, 0.07);
        let Drain::Measured(seconds) = drain else {
            panic!("{drain:?}")
        };
        near(seconds, area / 100.0, 0.12);
    }
}

#[test]
fn load_shedding_serves_at_capacity_and_leaves_no_backlog() {
    let system = half_busy(
        r#"queue_timeout = "200 ms","#,
        r#"kind = "spike", factor = 4, duration = "60 s""#,
    );
    let result = inject(&system, 1);
    near(result.during.share(), 0.5, 0.04);
    near(result.effects.shed[0].1, 0.5, 0.04);
    assert!(result.effects.backlog.is_none() && result.recovery.recovers());
}

#[test]
fn an_autoscaler_is_watched_until_it_has_acted() {
    let system = half_busy(
        r#"startup_time = "90 s", autoscale = { metric = "rate", target = "50/s", max = 6, delay = "60 s" },"#,
        r#"kind = "spike", factor = 4, duration = "5 min""#,
    );
    let scaled = inject(&system, 1).effects.scaled[0];
    // One measurement, the delay and the start-up time, rounded up to a slice of 15 s.
    assert!((165.0..=180.0).contains(&scaled.after), "{scaled:?}");
    let faults = &report(&system)[4];
    assert_says(faults, "That load is 2× the capacity of web before autoscaling");
    assert_says(faults, "grows web from 2 to 6 replicas, its maximum");
}

#[test]
fn an_autoscaler_that_can_never_act_says_why() {
    let system = half_busy("autoscale = { target = '95%', max = 6 },", "kind = 'spike', factor = 3");
    let sections = report(&system);
    assert_says(&sections[2], "Load can never trigger the autoscaler of web");
    assert_says(&sections[4], "adds no replicas to web. Load can never trigger");
}

#[test]
fn a_fault_slo_is_judged_on_the_requests_that_arrive_during_the_fault() {
    // With spare workers, latency during the fault is exponential with a mean of 80 ms.
    let on_time = 1.0 - libm::exp(-200.0 / 80.0);
    for (target, expected) in [("90%", Outcome::Met), ("95%", Outcome::Missed)] {
        let fault = format!(r#"component = "web", kind = "slow", factor = 2, slo = "{target} within 200 ms""#);
        let system = half_busy("", &fault).with("component.web.concurrency", 100.0);
        let verdict = fault_verdict(&system);
        let (low, high) = verdict.interval.unwrap();
        assert!(
            verdict.outcome == expected && (low..high).contains(&on_time),
            "{verdict:?}"
        );
    }
}

#[test]
fn the_interval_for_a_fault_covers_the_true_rate_on_nearly_every_seed() {
    // The load balancer sends half of the requests to the replica that fails them.
    let fault = r#"component = "web", kind = "failing", replicas = 1, slo = "50% within 1 s""#;
    let system = half_busy(r#"load_balancing = "random","#, fault);
    let covers = |seed: &u64| {
        let effort = Effort::of(&system, *seed).times(0.05);
        let impact = FaultImpact::of(&system, &system.faults[0], effort);
        let result = impact.replicate(&system, effort).slos[0].result;
        (result.low..result.high).contains(&0.5)
    };
    assert!((1..=10).filter(covers).count() >= 9);
}

#[test]
fn a_fault_slo_is_missed_if_the_system_is_overloaded_without_the_fault() {
    let fault = r#"kind = "spike", factor = 1.001, duration = "5 s", slo = "90% within 30 s""#;
    let system = half_busy("", fault).with("load.rate", 202.0);
    assert_eq!(fault_verdict(&system).outcome, Outcome::Missed);
}

#[test]
fn the_longest_wait_in_a_queue_is_extrapolated_if_the_run_ends_first() {
    // The last of 90 × 1,800 waiting items is processed after 4.5 h, at 10 items/s.
    let system = system_analyser::read(
        r#"
        slo = "99% within 1 s"
        load.rate = "5/s"
        component.jobs = { kind = "queue", consumer = "worker", slo = "99% within 60 s" }
        component.worker = { replicas = 2, concurrency = 5, latency = "1 s" }
        fault.f = { kind = "spike", rate = "100/s", duration = "30 min" }"#,
    )
    .unwrap();
    let result = FaultImpact::of(&system, &system.faults[0], effort(&system));
    near(result.effects.ageing[0].longest_wait.unwrap(), 4.5 * 3_600.0, 0.05);
}
