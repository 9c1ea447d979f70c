//! Design 03 behaves as its chapter says, whatever the policy.

use designs::front_door::policy::Policy;
use designs::front_door::rules::{
    AllAlike, AtRandom, ByWeight, FewestOfSome, FewestOpen, InTurn, Ties, WithoutFailing,
};
use designs::front_door::system::{Fault, System, SystemRun, Totals};
use designs::front_door::{Answer, Claim, Expect, Fleet, Limit, Quantity, Server, Weights, operate};
use judge::{Percent, Verdict, at_least, at_most, percent};
use sim::{Time, ms, secs};

fn run(system: &System, policy: &mut dyn FnMut() -> Box<dyn Policy>, seed: u64) -> Totals {
    SystemRun::new(system, policy, seed).finish().totals()
}

fn fewest() -> Box<dyn Policy> {
    Box::new(FewestOpen::new(Ties::Random))
}

fn counting() -> Box<dyn Policy> {
    Box::new(FewestOpen { ties: Ties::Random, count_errors: true })
}

fn failing(load: f64, takes: Time) -> System {
    let fault = Fault { takes, from: Time::ZERO, ..Fault::FAST };
    let judged = (secs(2), secs(20));
    System { load, faults: vec![fault], judged, end: judged.1, ..System::default() }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let system = failing(0.6, ms(1));
    let (one, two) = (run(&system, &mut fewest, 3), run(&system, &mut fewest, 3));
    assert_eq!((&one.slices, &one.sent), (&two.slices, &two.sent));
    assert_eq!(one.users.mean(), two.users.mean());
    assert_ne!(one.sent, run(&system, &mut fewest, 4).sent);
}

#[test]
fn policies_run_on_the_same_requests() {
    let system = failing(0.6, ms(1));
    let all = [
        run(&system, &mut fewest, 3),
        run(&system, &mut || Box::new(AtRandom), 3),
        run(&system, &mut || Box::new(InTurn::default()), 3),
        run(&system, &mut || Box::new(FewestOfSome { drawn: 2 }), 3),
    ];
    for t in &all[1..] {
        let requests = |t: &Totals| t.slices.iter().map(|s| s.requests).collect::<Vec<_>>();
        assert_eq!(requests(t), requests(&all[0]));
    }
}

#[test]
fn every_request_ends_in_one_way() {
    let silent = Fault { silent: true, ..Fault::FAST };
    let slow = Fault { first: 4, servers: 3, fails: 0.2, slower: 5.0, ..Fault::FAST };
    for faults in [vec![], vec![silent], vec![Fault::FAST, slow]] {
        let system = System { faults, errors: 0.02, balancers: 3, renewed: ms(50), end: secs(15), ..System::default() };
        for policy in [&mut fewest as &mut dyn FnMut() -> Box<dyn Policy>, &mut counting] {
            let t = run(&system, policy, 5);
            assert_eq!(t.answered + t.errors + t.timed_out + t.turned_away, t.requests);
            assert_eq!(t.sent.iter().sum::<u64>() + t.turned_away, t.requests);
            assert_eq!(t.lost.iter().sum::<u64>(), t.errors + t.timed_out);
            assert_eq!(t.users.len(), t.answered);
        }
    }
}

#[test]
fn equal_open_requests_are_shares_in_proportion_to_one_over_the_time() {
    // Errors that take half the time of an answer, at a load that keeps many open.
    let t = run(&failing(0.9, ms(49)), &mut fewest, 1);
    let formula = models::balancing::least_connections_share(20, 0.101, 0.050);
    assert!((t.share(0) / formula - 1.0).abs() < 0.12, "{} {formula}", t.share(0));
}

#[test]
fn two_drawn_bound_the_share_and_counting_errors_ends_the_sink() {
    let system = failing(0.8, ms(1));
    assert!(run(&system, &mut fewest, 1).share(0) > 0.4);
    assert!(run(&system, &mut || Box::new(FewestOfSome { drawn: 2 }), 1).share(0) < 0.11);
    assert!(run(&system, &mut counting, 1).share(0) < 0.005);
}

#[test]
fn leaving_out_pays_while_the_others_can_carry_it() {
    let served = |servers: u32, without: bool| {
        let faults = vec![Fault { servers, ..Fault::FAST }];
        let system = System { faults, judged: (secs(10), secs(30)), ..System::default() };
        let mut policy = || -> Box<dyn Policy> {
            if without {
                Box::new(ByWeight::new(WithoutFailing))
            } else {
                Box::new(ByWeight::new(AllAlike))
            }
        };
        run(&system, &mut policy, 1).served()
    };
    assert!(served(4, true) > served(4, false) + 0.1);
    assert!(served(10, true) < served(10, false) - 0.1);
}

#[test]
fn the_system_is_the_briefs() {
    let given = super::givens(&designs::front_door::DESIGN);
    let s = System::default();
    assert_eq!(f64::from(s.servers), given("servers"));
    assert_eq!(s.slots as f64, given("slots"));
    assert_eq!(s.work.as_ms(), given("work"));
    assert_eq!(s.rate(), given("rate"));
    assert_eq!(100.0 * s.load, given("load"));
    assert_eq!(s.time_out.as_ms(), given("time_out"));
    assert_eq!(s.network.as_ms(), given("network"));
    assert_eq!(s.window.as_secs(), given("window"));
    assert_eq!(Fault::FAST.takes.as_ms(), given("error_takes"));
}

/// Weights that need no memory.
struct By(fn(&Server, &Fleet) -> f64);

impl Weights for By {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        (self.0)(server, fleet)
    }
}

fn slow(answer: fn() -> Answer) -> Verdict {
    operate::eight_are_slow()
        .run(answer)
        .error_rate(at_most(percent(3)))
        .verdict()
}

fn half(answer: fn() -> Answer) -> Verdict {
    let trial = operate::half_of_them_fail().run(answer);
    trial
        .success_rate(at_least(percent(39)))
        .latency_p99(at_most(ms(780)))
        .verdict()
}

#[test]
fn nobody_is_told_of_red_checks_where_all_are_green() {
    let answer = || -> Answer {
        Box::new(By(|server, fleet| match server {
            s if !s.check_ok => 0.0,
            s if s.errors > s.answers && fleet.failing < 6.0 => 0.01, // one that fails alone
            _ => 1.0,
        }))
    };
    let v = slow(answer);
    assert_eq!(v.belief.as_deref(), Some("answering_is_alike"));
    let v = half(answer);
    assert!(
        v.belief.as_deref() == Some("red_is_dead") && v.instead.starts_with("10 of 20 checks were red"),
        "{v:?}"
    );
}

#[test]
fn equal_weights_are_told_what_they_do_in_each_situation() {
    let alike = || -> Answer { Box::new(AllAlike) };
    // Nothing fails there by itself.
    assert_eq!(slow(alike).belief, None);
    let fast = operate::one_fails_fast().run(alike).error_rate(at_most(percent(1)));
    assert_eq!(fast.verdict().belief.as_deref(), Some("equal_is_fair"));
}

#[test]
fn an_interval_that_no_weights_can_miss_is_refused() {
    fn claim(low: u64, high: u64) -> Claim {
        Claim {
            binding: Limit::Workers,
            expects: [
                Expect::SlowP99(ms(low), ms(high)),
                Expect::HalfFailingSuccessRate(Percent(0.0), Percent(1.0)),
            ],
            reverses_when: (Quantity::FailingServers, 8.0),
        }
    }
    let alike = || -> Answer { Box::new(AllAlike) };
    let v = operate::claim_of(alike, || claim(500, 1_000)).verdict();
    assert!(v.instead.contains("no weights could miss this interval"), "{v:?}");
    let v = operate::claim_of(alike, || claim(500, 900)).verdict();
    assert!(!v.instead.contains("no weights"), "{v:?}");
}

#[test]
fn a_server_that_was_never_forgotten_shows_no_belief_about_silence() {
    // Who fails keeps enough to be heard of: what goes wrong is that half of the servers are left out.
    let v = half(|| {
        Box::new(By(|server, fleet| match () {
            () if server.answers + server.errors == 0.0 && fleet.answers > 0.0 => 0.0,
            () if server.errors > server.answers => 0.02,
            () => 1.0,
        }))
    });
    assert_eq!(v.belief.as_deref(), Some("errors_are_ones_own"), "{v}");
}

#[test]
fn weights_that_run_after_open_requests_hold_no_slow_server_for_sick() {
    let v = slow(|| {
        Box::new(By(|server, fleet| {
            if server.answers + server.errors == 0.0 && fleet.answers > 0.0 {
                return 0.0;
            }
            let speed = fleet.mean_time.as_ms().max(1.0) / server.mean_time.as_ms().max(1.0);
            speed * speed / (1.0 + server.open)
        }))
    });
    assert!(!v.passed && v.belief.as_deref() != Some("slow_is_sick"), "{v}");
}
