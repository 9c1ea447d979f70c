//! Checks that an example quotes a decision that mattered, from the incident that its verdict describes.

use crate::reports::{failure, quoted_call};
use designs::llm_serving::rules::Routing;
use designs::llm_serving::{Action, Answer, Policy, Replica, at_least, at_most, operate, percent};
use judge::Report;
use judge::example::Example;

struct Router(fn(&[Replica]) -> Action);

impl Policy for Router {
    fn route(&mut self, _: usize, replicas: &[Replica]) -> Action {
        self.0(replicas)
    }
}

/// Among the replicas with fewer than `LIMIT` queued, prefers those whose `has_prefix` equals `WANTED`.
fn by_prefix<const LIMIT: u32, const WANTED: bool>(replicas: &[Replica]) -> Action {
    let eligible = replicas.iter().filter(|r| r.queued < LIMIT);
    let best = eligible.min_by_key(|r| (r.has_prefix != WANTED, r.in_flight));
    best.map_or(Action::Reject, |r| Action::Send(r.id))
}

/// Passes every test with a `LIMIT` of 1.
fn home_queue<const LIMIT: u32>(replicas: &[Replica]) -> Action {
    let load = |r: &&Replica| (r.queued, r.in_flight);
    let least = replicas.iter().min_by_key(load).unwrap();
    match replicas.iter().filter(|r| r.has_prefix).min_by_key(load) {
        Some(home) if home.queued < LIMIT => Action::Send(home.id),
        Some(home) if least.queued == 0 && least.in_flight * 2 < home.in_flight => Action::Send(least.id),
        None if least.queued == 0 => Action::Send(least.id),
        _ => Action::Reject,
    }
}

fn soak(answer: fn() -> Answer) -> (Report, Example) {
    let trial = || {
        operate::soak_test()
            .run(answer)
            .on_time_within_capacity(at_least(percent(90)))
    };
    failure(|| trial().overload_shortfall(at_most(12.0)).assert_passes())
}

fn too_few_on_time(scenario: operate::Scenario, answer: fn() -> Answer) -> (Report, Example) {
    failure(|| scenario.run(answer).on_time(at_least(percent(60))).assert_passes())
}

/// Asserts that the quoted call is what `wrong` does with the table's replicas, and that `fixed` does something else.
fn assert_the_bug_decides(example: &Example, wrong: Router, fixed: Router) {
    let call = quoted_call(example);
    let replicas = Vec::from_iter(call.table.as_ref().unwrap().rows.iter().map(|row| Replica {
        id: row[0].parse().unwrap(),
        in_flight: row[1].parse().unwrap(),
        queued: row[2].parse().unwrap(),
        has_prefix: row[3].parse().unwrap(),
    }));
    assert!(call.text.contains(&format!("→ {:?}", wrong.0(&replicas))), "{call:?}");
    assert_ne!(wrong.0(&replicas), fixed.0(&replicas), "{call:?}");
}

#[test]
fn a_loose_queue_limit_is_shown_by_an_admission_and_not_by_a_correct_rejection() {
    let (report, example) = soak(|| Box::new(Router(home_queue::<2>)));
    assert_the_bug_decides(&example, Router(home_queue::<2>), Router(home_queue::<1>));
    assert!(report.instead.contains("behind a queue (mean length 1.0)"), "{report}");
}

#[test]
fn a_deep_queue_beside_idle_replicas_is_asked_about_them_and_not_about_state() {
    let (report, example) = soak(|| Box::new(Router(home_queue::<20>)));
    assert!(report.ask.ends_with("what were the other replicas doing?"), "{report}");
    let call = &quoted_call(&example).text;
    assert!(call.contains("passed over 5 replicas with no queue"), "{report}");
}

#[test]
fn an_inverted_sort_key_is_shown_passing_over_an_eligible_replica() {
    let answer = || -> Answer { Box::new(Router(by_prefix::<2, false>)) };
    let check = |example| assert_the_bug_decides(&example, Router(by_prefix::<2, false>), Router(by_prefix::<2, true>));
    check(soak(answer).1);
    for scenario in [operate::healthy_fleet(), operate::replicas_crash()] {
        let (report, example) = too_few_on_time(scenario, answer);
        assert!(
            report.observed.contains("preferred replicas without the prefix"),
            "{report}"
        );
        check(example);
    }
}

#[test]
fn a_soak_example_shows_the_incident_that_the_verdict_describes() {
    let (report, example) = soak(|| Box::new(Router(by_prefix::<20, true>)));
    let incident = example.title.strip_prefix("Too few requests were on time ").unwrap();
    assert!(
        incident.starts_with("with 70") && report.instead.starts_with(incident),
        "{report}"
    );
    assert_the_bug_decides(&example, Router(by_prefix::<20, true>), Router(by_prefix::<2, true>));
}

#[test]
fn a_deep_queue_is_diagnosed_and_charted_in_a_surge() {
    let (report, example) = too_few_on_time(operate::traffic_surge(), || Box::new(Router(by_prefix::<20, true>)));
    assert_eq!(
        report.misconception.as_deref(),
        Some("any_queue_limit_will_do"),
        "{report}"
    );
    assert!(
        example
            .events
            .iter()
            .any(|event| event.text.ends_with("the longest queue reaches 20")),
        "{report}"
    );
    assert!(example.drawings[0].svg.contains("queue length"));
}

#[test]
fn an_unused_replica_is_named() {
    fn skips_the_last(replicas: &[Replica]) -> Action {
        let mut policy = Routing::WITH_QUEUE_LIMIT;
        policy.route(0, &replicas[..replicas.len() - 1])
    }
    let (report, example) = too_few_on_time(operate::replicas_crash(), || Box::new(Router(skips_the_last)));
    assert!(
        report.observed.contains("no requests to a replica that was up"),
        "{report}"
    );
    let last = &quoted_call(&example).table.as_ref().unwrap().rows[4][0];
    let named = format!("replica {last} is up, but gets no requests");
    assert!(
        example.events.iter().any(|event| event.text.ends_with(&named)),
        "{report}"
    );
}

#[test]
fn nothing_that_the_reference_does_is_blamed() {
    let reference = || -> Answer { Box::new(Routing::WITH_QUEUE_LIMIT) };
    let scenarios = [
        operate::healthy_fleet(),
        operate::hot_tenant(),
        operate::short_prompts(),
        operate::traffic_surge(),
        operate::replicas_crash(),
        operate::replicas_return(),
    ];
    for scenario in scenarios {
        // No policy can meet this limit.
        let verdict = scenario.run(reference).on_time(at_least(percent(101))).verdict();
        assert!(
            !verdict.passed && !verdict.observed.contains("your policy"),
            "{verdict}"
        );
    }
}

#[test]
fn a_crash_is_blamed_only_if_the_policy_coped_before_it() {
    let headline = |answer| {
        too_few_on_time(operate::replicas_crash(), answer)
            .0
            .scenario
            .unwrap()
            .headline
    };
    assert!(headline(|| Box::new(Router(by_prefix::<20, false>))).is_some());
    assert_eq!(headline(|| Box::new(Router(by_prefix::<20, true>))), None);
}
