//! Checks that design 04 behaves as its chapter says, and that its verdicts diagnose the right mistakes.

use super::scaled_down;
use design_kit::lab::{Lab, SEED, facts_of, read_knobs};
use designs::retry_storm::lab::LAB;
use designs::retry_storm::rules::{Breaker, NeverRetry, Opens, RetryUpTo};
use designs::retry_storm::system::{Slowdown, System, SystemRun, Totals};
use designs::retry_storm::{Answer, Failure, Gate, Next, Observation, Policy, calculate, choose, operate};
use designs::retry_storm::{Configuration, Settings};
use judge::{Verdict, at_least, at_most, percent};
use sim::{Time, ms, secs};
use std::sync::{Arc, Mutex};

fn run(system: &System, policy: impl Policy + Copy + 'static, seed: u64) -> Totals {
    SystemRun::new(system, &mut || Box::new(policy), seed).finish().totals()
}

fn with_budget(limit: f64) -> RetryUpTo {
    RetryUpTo { budget: percent(limit), ..RetryUpTo::without_backoff(3) }
}

fn stalled(lasting: Time, end: u64) -> System {
    System {
        slowdown: Some(Slowdown { from: secs(10), lasting, speed: 0.0 }),
        end: secs(end),
        ..System::default()
    }
}

#[test]
fn the_lab_applies_the_budget_to_backoff_only_on_request() {
    for (budgeted, expected) in [("no", 3.8..4.3), ("yes", 1.1..1.3)] {
        let knobs = [
            ("policy", "pauses"),
            ("run_lasts", "30"),
            ("budgeted_backoff", budgeted),
        ];
        let peak = facts_of(&LAB, &knobs)["peak_chosen"].value;
        assert!(expected.contains(&peak), "{budgeted}: {peak}");
    }
}

#[test]
fn the_shortest_backoff_that_wins_the_lab_goal_fails_the_operate_step() {
    let answer =
        || -> Answer { Box::new(RetryUpTo { max_attempts: 4, initial_backoff: secs(4), budget: percent(20) }) };
    let trial = operate::some_attempts_lost().run(answer).latency_p99(at_most(secs(2)));
    assert!(!trial.verdict().passed);
}

#[test]
fn a_breaker_opens_a_second_time_unless_it_has_a_budget() {
    for (policy, expected) in [("breaker-share", 2), ("budget-breaker", 1)] {
        let values = read_knobs(&LAB, [("policy", policy), ("tries", "3"), ("run_lasts", "40")]).unwrap();
        let mut run = LAB.start(&values, SEED);
        while run.advance(1_000_000) {}
        let sent = run.charts().into_iter().find(|chart| chart.key == "sent").unwrap();
        let is_open: Vec<_> = sent.drawing.rows().iter().map(|row| row[1].starts_with('0')).collect();
        let openings = is_open.windows(2).filter(|pair| !pair[0] && pair[1]).count();
        assert_eq!(openings, expected, "{policy}");
    }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let system = stalled(secs(2), 20);
    let (one, two) = (run(&system, with_budget(10.0), 3), run(&system, with_budget(10.0), 3));
    assert_eq!(one.slices, two.slices);
    assert_eq!(one.latencies.mean(), two.latencies.mean());
    assert_ne!(one.slices, run(&system, with_budget(10.0), 4).slices);
}

#[test]
fn policies_get_identical_workloads() {
    let system = System { failing: 0.2, end: secs(20), ..System::default() };
    let (none, some) = (
        run(&system, NeverRetry, 3),
        run(&system, RetryUpTo::without_backoff(2), 3),
    );
    for (a, b) in none.slices.iter().zip(&some.slices) {
        assert_eq!(
            (a.requests, a.to_healthy_shards, a.first_attempts),
            (b.requests, b.to_healthy_shards, b.first_attempts)
        );
        // A request whose first attempt succeeds does so under both policies.
        assert!(a.succeeded <= b.succeeded);
    }
}

#[test]
fn nothing_is_counted_twice() {
    for system in [
        System { end: secs(20), ..System::default() },
        System { lost: 0.05, failing: 0.1, dead_shard: true, end: secs(20), ..System::default() },
        System { queue: 20, ..stalled(secs(3), 20) },
        System { own_queues: true, is_lifo: true, cancels_queued: true, calls: 2, ..stalled(secs(3), 20) },
    ] {
        let all = run(&system, RetryUpTo::without_backoff(3), 5).span(Time::ZERO, system.end);
        assert!(all.succeeded <= all.requests, "{system:?}");
        assert_eq!(all.first_attempts + all.rejected_locally, all.requests, "{system:?}");
        assert!(all.goodput <= all.completed, "{system:?}");
        assert!(all.completed + all.queue_full <= all.attempts(), "{system:?}");
        let most = (system.calls * 3 - 1) as u64 * all.requests;
        assert!(all.retries <= most, "{system:?}");
    }
}

#[test]
fn steady_state_succeeds_at_80_percent_utilisation() {
    let system = System { end: secs(60), ..System::default() };
    let t = run(&system, NeverRetry, 1);
    let all = t.span(secs(5), secs(60));
    assert!(t.success_rate(secs(5), secs(60)) > 0.999);
    assert!((all.completed as f64 / 55.0 / 400.0 - 1.0).abs() < 0.02, "{all:?}");
    // With 50 workers on one queue there is almost no queueing, so p99 is that of the service time: −ln 0.01 × 100 ms.
    let p99 = t.latencies.quantile(0.99).as_ms();
    assert!((440.0..490.0).contains(&p99), "{p99}");
}

#[test]
fn without_retries_the_headroom_drains_the_backlog() {
    let t = run(&stalled(secs(10), 90), NeverRetry, 1);
    let recovery = t.recovery_time(secs(20), secs(90)).expect("it recovers").as_secs();
    // 4,000 attempts are queued and the headroom is 100/s. Requests succeed again once under 1 s of work is queued.
    assert!((30.0..42.0).contains(&recovery), "{recovery}");
    let first = t.span(secs(20), secs(21));
    let wait = first.waits_us as f64 / first.started as f64 / 1e6;
    assert!((wait - 8.0).abs() < 0.5, "{wait}");
}

#[test]
fn retries_keep_it_down_when_they_need_more_than_the_capacity() {
    let end = 70;
    let recovers = |rate, tries| {
        let system = System { rate, ..stalled(secs(3), end) };
        let t = run(&system, RetryUpTo::without_backoff(tries), 1);
        t.success_rate(secs(end - 10), secs(end)) > 0.99
    };
    assert!(recovers(400.0, 1));
    assert!(!recovers(400.0, 2));
    assert!(
        recovers(220.0, 2) && !recovers(280.0, 2),
        "two attempts per request: 500 ÷ 2"
    );
    assert!(
        recovers(110.0, 4) && !recovers(140.0, 4),
        "four attempts per request: 500 ÷ 4"
    );
}

#[test]
fn backoff_delays_load_without_reducing_it() {
    let system = stalled(secs(10), 60);
    let backoff = RetryUpTo { initial_backoff: ms(200), ..RetryUpTo::without_backoff(4) };
    let sent = |t: &Totals| t.span(secs(40), secs(60)).attempts() as f64;
    let (at_once, later) = (run(&system, RetryUpTo::without_backoff(4), 1), run(&system, backoff, 1));
    assert!((sent(&later) / sent(&at_once) - 1.0).abs() < 0.02);
    assert_eq!(later.span(secs(40), secs(60)).goodput, 0);
}

#[test]
fn the_retry_budget_applies_in_every_window() {
    let t = run(&stalled(secs(10), 60), with_budget(10.0), 2);
    for from in 10..50 {
        let s = t.span(secs(from), secs(from + 10));
        // Allow for each process's extra retry, and for the edges of the window.
        assert!(
            s.retries as f64 <= 0.1 * s.first_attempts as f64 + 30.0,
            "{from}: {s:?}"
        );
    }
    assert!(t.recovery_time(secs(20), secs(60)).is_none());
}

#[test]
fn a_bounded_queue_recovers_without_a_retry_budget() {
    let system = System { queue: 250, ..stalled(secs(10), 40) };
    let t = run(&system, RetryUpTo::without_backoff(4), 1);
    assert!(t.recovery_time(secs(20), secs(40)).is_some_and(|w| w <= secs(3)));
    assert!(t.span(secs(10), secs(20)).queue_full > 0);
}

#[test]
fn a_count_based_breaker_rejects_healthy_requests() {
    let system = System { dead_shard: true, end: secs(60), ..System::default() };
    let rejected = |opens| {
        let s = run(&system, Breaker { max_attempts: 3, opens }, 1).span(secs(20), secs(60));
        s.healthy_rejected_locally as f64 / s.to_healthy_shards as f64
    };
    assert!(rejected(Opens::AtFailures(20)) > 0.5);
    assert!(rejected(Opens::AtShare(percent(50))) < 0.01);
}

#[test]
fn responses_after_the_user_deadline_are_failures() {
    let system = System { user_deadline: ms(300), end: secs(20), ..System::default() };
    let t = run(&system, NeverRetry, 1);
    assert!(t.latencies.quantile(1.0) <= ms(300).scale(1.002));
    let missed = 1.0 - t.success_rate(secs(5), secs(20));
    // e^−3 = 5% of service times exceed 300 ms.
    assert!((missed - 0.05).abs() < 0.015, "{missed}");
}

/// Records every observation.
struct Recorder(Arc<Mutex<Vec<Observation>>>);

impl Policy for Recorder {
    fn may_send(&mut self, observation: &Observation) -> Gate {
        self.0.lock().unwrap().push(*observation);
        Gate::Send
    }

    fn on_failure(&mut self, observation: &Observation) -> Next {
        self.0.lock().unwrap().push(*observation);
        Next::Retry(Time::ZERO)
    }
}

#[test]
fn a_policy_observes_its_own_process_and_attempts_are_capped() {
    let observation = Arc::new(Mutex::new(Vec::new()));
    let system = System { processes: 1, rate: 20.0, failing: 1.0, end: secs(30), ..System::default() };
    let t = SystemRun::new(&system, &mut || Box::new(Recorder(observation.clone())), 1)
        .finish()
        .totals();
    let all = t.span(Time::ZERO, secs(30));
    assert_eq!(all.retries, 9 * all.requests, "at most 10 attempts per request");
    let observation = observation.lock().unwrap();
    for s in observation.iter() {
        assert!(s.shard < 10 && (0.0..1.0).contains(&s.random) && s.tries <= 10);
        assert!(s.this_shard.failures <= s.process.failures);
        assert_eq!(s.process.successes, 0);
        assert!(s.process.first_tries < 350, "10 s at 20 requests/s: {s:?}");
    }
    let failed: Vec<&Observation> = observation.iter().filter(|s| s.failure != Failure::None).collect();
    assert!(
        failed
            .iter()
            .all(|s| s.failure == Failure::Failed && s.process.failures >= 1)
    );
    assert!(observation.iter().any(|s| s.process.first_tries > 150));
    let before: Vec<f64> = observation
        .iter()
        .filter(|s| s.failure == Failure::None)
        .map(|s| s.random)
        .collect();
    let mean = before.iter().sum::<f64>() / before.len() as f64;
    assert!(
        (0.45..0.55).contains(&mean),
        "may_send also gets random numbers: {mean}"
    );
}

#[test]
fn the_defaults_match_the_brief() {
    let givens = designs::retry_storm::DESIGN.manifest().unwrap().given;
    let given = |key: &str| givens.iter().find(|given| given.key == key).expect(key).value;
    let s = System::default();
    assert_eq!(f64::from(s.processes), given("processes"));
    assert_eq!(s.rate, given("rate"));
    assert_eq!(s.workers as f64, given("slots"));
    assert_eq!(s.service_time.as_ms(), given("work"));
    assert_eq!(s.capacity(), given("capacity"));
    assert_eq!(100.0 * s.rate / s.capacity(), given("load"));
    assert_eq!(s.timeout.as_ms(), given("time_out"));
    assert_eq!(s.user_deadline.as_secs(), given("patience"));
    assert_eq!(f64::from(s.shards), given("shards"));
    assert_eq!(s.network.as_ms(), given("network"));
    assert_eq!(
        100.0 * designs::retry_storm::system::HEALTHY_SUCCESS_RATE,
        given("well")
    );
    let knobs = designs::retry_storm::DESIGN.lab.knobs();
    let stall = knobs.iter().find(|k| k.name == "stall_lasts").unwrap();
    assert_eq!(stall.default, Slowdown::STALL.lasting.as_secs());
}

/// A policy made of two functions.
struct Stateless(fn(&Observation) -> Gate, fn(&Observation) -> Next);

impl Policy for Stateless {
    fn may_send(&mut self, observation: &Observation) -> Gate {
        (self.0)(observation)
    }

    fn on_failure(&mut self, observation: &Observation) -> Next {
        (self.1)(observation)
    }
}

/// The verdict on a policy in the stall scenario.
fn stall(answer: fn() -> Answer) -> Verdict {
    let trial = scaled_down(operate::dependency_stalls()).run(answer);
    trial
        .recovery_time(at_most(secs(140)))
        .peak_amplification(at_most(2.5))
        .verdict()
}

#[test]
fn a_large_budget_is_not_diagnosed_as_no_budget() {
    // A 100% retry budget, with five attempts per request.
    let v = stall(|| {
        let next = |observation: &Observation| {
            if observation.tries < 5 && observation.process.retries <= observation.process.first_tries {
                Next::Retry(Time::ZERO)
            } else {
                Next::GiveUp
            }
        };
        Box::new(Stateless(|_| Gate::Send, next))
    });
    assert_eq!(v.misconception.as_deref(), Some("any_limit_will_do"));
}

#[test]
fn a_tiny_backoff_is_diagnosed_as_immediate_retries() {
    let v = stall(|| {
        let next = |observation: &Observation| {
            if observation.waited < secs(4) {
                Next::Retry(ms(20))
            } else {
                Next::GiveUp
            }
        };
        Box::new(Stateless(|_| Gate::Send, next))
    });
    assert_eq!(v.misconception.as_deref(), Some("at_once"));
}

#[test]
fn a_rate_based_breaker_is_not_diagnosed_as_count_based() {
    let answer = || -> Answer {
        let gate = |observation: &Observation| {
            if observation.process.failures * 100 > observation.process.successes && observation.tries == 0 {
                Gate::Reject
            } else {
                Gate::Send
            }
        };
        Box::new(Stateless(gate, |observation| {
            if observation.tries < 2 {
                Next::Retry(ms(50))
            } else {
                Next::GiveUp
            }
        }))
    };
    let trial = operate::one_shard_dead().run(answer);
    let v = trial
        .healthy_requests_rejected(at_most(percent(5)))
        .success_rate(at_least(percent(85)))
        .verdict();
    assert!(
        !v.passed && v.misconception.as_deref() != Some("count_is_a_rate"),
        "{v:?}"
    );
}

#[test]
fn a_capped_formula_is_not_diagnosed_as_an_infinite_series() {
    let v = calculate::mean_tries(|p, most| f64::from(most).min(1.0 / (1.0 - p.fraction()))).verdict();
    assert!(!v.passed && v.misconception.is_none(), "{v:?}");
}

#[test]
fn omitting_the_first_attempt_is_diagnosed() {
    for formula in [
        (|capacity, tries| capacity / (f64::from(tries) - 1.0)) as calculate::StableLoad,
        |capacity, tries| capacity / f64::from((tries - 1).max(1)),
    ] {
        let v = calculate::stable_load(formula).verdict();
        assert_eq!(v.misconception.as_deref(), Some("retries_are_tries"), "{v}");
    }
}

#[test]
fn a_breaker_that_opens_on_one_failure_is_diagnosed() {
    let answer = || -> Answer {
        let gate = |observation: &Observation| {
            if observation.process.failures > observation.process.successes {
                Gate::Reject
            } else {
                Gate::Send
            }
        };
        let next = |observation: &Observation| {
            if observation.tries < 4 {
                Next::Retry(Time::ZERO)
            } else {
                Next::GiveUp
            }
        };
        Box::new(Stateless(gate, next))
    };
    let v = operate::quiet_processes()
        .run(answer)
        .success_rate(at_least(percent(98)))
        .verdict();
    assert_eq!(v.misconception.as_deref(), Some("share_of_nothing"), "{v}");
}

#[test]
fn a_queue_longer_than_the_user_deadline_is_diagnosed() {
    let v = choose::feed_in_a_slow_down()
        .run(|| {
            let settings =
                |queue, tries| Settings { queue, time_out: secs(1), tries, retry_limit: percent(10), calls: 1 };
            Configuration { checkout: settings(250, 3), feed: settings(250, 1), batch: settings(250, 2) }
        })
        .success_rate(at_least(percent(67)))
        .verdict();
    assert_eq!(v.misconception.as_deref(), Some("longer_is_safer"), "{v}");
}

#[test]
fn load_above_capacity_is_reported_as_no_headroom() {
    let explanation = |answer| stall(answer).instead;
    let (little, nothing) = (
        explanation(|| Box::new(with_budget(20.0))),
        explanation(|| Box::new(with_budget(30.0))),
    );
    assert!(little.contains("which left little headroom"), "{little}");
    assert!(nothing.contains("which left no headroom"), "{nothing}");
}

#[test]
fn never_retrying_errors_is_reported() {
    let answer = || -> Answer {
        let next = |observation: &Observation| {
            if observation.failure == Failure::TimedOut && observation.tries < 3 {
                Next::Retry(ms(50))
            } else {
                Next::GiveUp
            }
        };
        Box::new(Stateless(|_| Gate::Send, next))
    };
    let trial = scaled_down(operate::errors_persist()).run(answer);
    let v = trial.success_rate(at_least(percent(83.5))).verdict();
    assert!(
        v.instead.contains("would retry a timeout but give up after an error"),
        "{v}"
    );
}

#[test]
fn adding_attempts_across_layers_is_diagnosed() {
    let v = calculate::tries_at_the_bottom(|layers, tries| f64::from(1 + layers * (tries - 1))).verdict();
    assert_eq!(v.misconception.as_deref(), Some("layers_add"), "{v}");
}

#[test]
fn a_queue_just_under_the_timeout_does_not_always_recover() {
    let system = System { queue: 490, ..stalled(secs(10), 120) };
    let stays_down = |seed| run(&system, RetryUpTo::without_backoff(4), seed).success_rate(secs(110), secs(120)) < 0.5;
    assert!((1..=20).any(stays_down));
}
