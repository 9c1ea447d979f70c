//! Checks that design 03 behaves as its chapter says.

use super::scaled_down;
use designs::front_door::policy::Policy;
use designs::front_door::rules::{
    AtRandom, EjectFailing, EqualWeights, LeastConnections, PowerOfChoices, RoundRobin, Ties, WeightedRandom,
};
use designs::front_door::system::{Fault, System, SystemRun, Totals};
use designs::front_door::{Answer, DESIGN, Fleet, Server, Weights, operate};
use judge::{Verdict, at_least, at_most, percent};
use sim::{Time, ms, secs};

fn run(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> Totals {
    SystemRun::new(system, policy, seed).finish().totals()
}

fn fewest() -> Box<dyn Policy> {
    Box::new(LeastConnections::new(Ties::Random))
}

fn counting() -> Box<dyn Policy> {
    Box::new(LeastConnections { ties: Ties::Random, count_errors: true })
}

fn failing(load: f64, takes: Time) -> System {
    let fault = Fault { takes, from: Time::ZERO, ..Fault::FAST };
    let measured_period = (secs(2), secs(20));
    System { load, faults: vec![fault], measured_period, end: measured_period.1, ..System::default() }
}

/// A value that the brief gives.
fn given(key: &str) -> f64 {
    let givens = DESIGN.manifest().unwrap().given;
    let found = givens.iter().find(|given| given.key == key);
    found.unwrap_or_else(|| panic!("the brief has no value `{key}`")).value
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let system = failing(0.6, ms(1));
    let (one, two) = (run(&system, &mut fewest, 3), run(&system, &mut fewest, 3));
    assert_eq!((&one.slices, &one.sent), (&two.slices, &two.sent));
    assert_eq!(one.latencies.mean(), two.latencies.mean());
    assert_ne!(one.sent, run(&system, &mut fewest, 4).sent);
}

#[test]
fn policies_run_on_the_same_requests() {
    let system = failing(0.6, ms(1));
    let all = [
        run(&system, &mut fewest, 3),
        run(&system, &mut || Box::new(AtRandom), 3),
        run(&system, &mut || Box::new(RoundRobin::default()), 3),
        run(&system, &mut || Box::new(PowerOfChoices { choices: 2 }), 3),
    ];
    for t in &all[1..] {
        let requests = |t: &Totals| t.slices.iter().map(|s| s.requests).collect::<Vec<_>>();
        assert_eq!(requests(t), requests(&all[0]));
    }
}

#[test]
fn every_request_has_exactly_one_outcome() {
    let silent = Fault { hangs: true, ..Fault::FAST };
    let slow = Fault { first: 4, servers: 3, fails: 0.2, slowdown: 5.0, ..Fault::FAST };
    for faults in [vec![], vec![silent], vec![Fault::FAST, slow]] {
        let system = System {
            faults,
            errors: 0.02,
            balancers: 3,
            count_refresh: ms(50),
            end: secs(15),
            ..System::default()
        };
        for policy in [&mut fewest as &mut dyn FnMut() -> Box<dyn Policy>, &mut counting] {
            let t = run(&system, policy, 5);
            assert_eq!(t.answered + t.errors + t.timed_out + t.rejected, t.requests);
            assert_eq!(t.sent.iter().sum::<u64>() + t.rejected, t.requests);
            assert_eq!(t.failures.iter().sum::<u64>(), t.errors + t.timed_out);
            assert_eq!(t.latencies.len(), t.answered);
        }
    }
}

#[test]
fn least_connections_shares_are_inversely_proportional_to_latency() {
    // Errors take half as long as successes, and the load keeps many requests in flight.
    let t = run(&failing(0.9, ms(49)), &mut fewest, 1);
    let formula = models::balancing::least_connections_share(20, 0.101, 0.050);
    assert!((t.share(0) / formula - 1.0).abs() < 0.12, "{} {formula}", t.share(0));
}

#[test]
fn two_choices_limit_the_black_hole_and_error_counting_removes_it() {
    let system = failing(0.8, ms(1));
    assert!(run(&system, &mut fewest, 1).share(0) > 0.4);
    assert!(run(&system, &mut || Box::new(PowerOfChoices { choices: 2 }), 1).share(0) < 0.11);
    assert!(run(&system, &mut counting, 1).share(0) < 0.005);
}

#[test]
fn ejection_helps_only_while_the_rest_can_carry_the_load() {
    let served = |servers: u32, without: bool| {
        let faults = vec![Fault { servers, ..Fault::FAST }];
        let system = System { faults, measured_period: (secs(10), secs(30)), ..System::default() };
        let mut policy = || -> Box<dyn Policy> {
            if without {
                Box::new(WeightedRandom::new(EjectFailing))
            } else {
                Box::new(WeightedRandom::new(EqualWeights))
            }
        };
        run(&system, &mut policy, 1).success_rate()
    };
    assert!(served(4, true) > served(4, false) + 0.1);
    assert!(served(10, true) < served(10, false) - 0.1);
}

#[test]
fn the_defaults_match_the_brief() {
    let s = System::default();
    assert_eq!(f64::from(s.servers), given("servers"));
    assert_eq!(s.workers as f64, given("slots"));
    assert_eq!(s.service_time.as_ms(), given("work"));
    assert_eq!(s.rate(), given("rate"));
    assert_eq!(100.0 * s.load, given("load"));
    assert_eq!(s.timeout.as_ms(), given("time_out"));
    assert_eq!(s.network.as_ms(), given("network"));
    assert_eq!(s.window.as_secs(), given("window"));
    assert_eq!(Fault::FAST.takes.as_ms(), given("error_takes"));
}

/// Stateless weights.
struct By(fn(&Server, &Fleet) -> f64);

impl Weights for By {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        (self.0)(server, fleet)
    }
}

fn slow(answer: fn() -> Answer) -> Verdict {
    scaled_down(operate::eight_are_slow())
        .run(answer)
        .error_rate(at_most(percent(3)))
        .verdict()
}

fn half(answer: fn() -> Answer) -> Verdict {
    let trial = scaled_down(operate::half_of_them_fail()).run(answer);
    trial
        .success_rate(at_least(percent(39)))
        .latency_p99(at_most(ms(780)))
        .verdict()
}

#[test]
fn red_checks_are_blamed_only_when_checks_are_red() {
    let answer = || -> Answer {
        Box::new(By(|server, fleet| match server {
            s if !s.check_ok => 0.0,
            s if s.errors > s.answers && fleet.failing < 6.0 => 0.01, // An isolated failure.
            _ => 1.0,
        }))
    };
    let v = slow(answer);
    assert_eq!(v.misconception.as_deref(), Some("answering_is_alike"));
    let v = half(answer);
    assert!(
        v.misconception.as_deref() == Some("red_is_dead") && v.instead.starts_with("10 of 20 checks were red"),
        "{v:?}"
    );
}

#[test]
fn equal_weights_are_blamed_only_when_a_server_fails() {
    let equal_weights = || -> Answer { Box::new(EqualWeights) };
    // No server returns errors in this scenario.
    assert_eq!(slow(equal_weights).misconception, None);
    let fast = scaled_down(operate::one_fails_fast())
        .run(equal_weights)
        .error_rate(at_most(percent(1)));
    assert_eq!(fast.verdict().misconception.as_deref(), Some("equal_is_fair"));
}

#[test]
fn starvation_is_not_blamed_when_no_server_was_starved() {
    // Failing servers keep enough traffic to be observed. The real mistake is ejecting half of the servers.
    let v = half(|| {
        Box::new(By(|server, fleet| {
            if server.answers + server.errors == 0.0 && fleet.answers > 0.0 {
                0.0
            } else if server.errors > server.answers {
                0.02
            } else {
                1.0
            }
        }))
    });
    assert_eq!(v.misconception.as_deref(), Some("errors_are_ones_own"), "{v}");
}

#[test]
fn weighting_by_in_flight_requests_is_not_diagnosed_as_avoiding_slow_servers() {
    let trial = operate::eight_are_slow().run(|| {
        Box::new(By(|server, fleet| {
            if server.answers + server.errors == 0.0 && fleet.answers > 0.0 {
                return 0.0;
            }
            let speed = fleet.mean_time.as_ms().max(1.0) / server.mean_time.as_ms().max(1.0);
            speed * speed / (1.0 + server.open)
        }))
    });
    let v = trial.error_rate(at_most(percent(3))).verdict();
    assert!(!v.passed && v.misconception.as_deref() != Some("slow_is_sick"), "{v}");
}
