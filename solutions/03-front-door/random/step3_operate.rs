//! Weights at random: when a server counts as ill, what it then keeps, what its speed is worth, and how many may be left out.
//!
//! What they are told is held against runs of their own, in which each weight is written down beside what it was given for.

use designs::front_door::rules::{AllAlike, ByWeight, WithoutFailing};
use designs::front_door::system::{Fault, System, SystemRun, Totals};
use designs::front_door::{Answer, Claim, Expect, Fleet, Limit, Quantity, Server, Weights, ms, percent, secs};
use judge::Verdict;
use std::cell::RefCell;
use std::rc::Rc;

/// Weights as they were drawn.
#[derive(Debug)]
struct Drawn {
    /// Nobody is left out while more than this share of the servers fails.
    spared: f64,
    /// Errors for each answer from which on a server is ill.
    ill: f64,
    remnant: f64,
    /// Power of the speed.
    speed: i32,
    /// Is a red check a reason to send nothing?
    red: bool,
    /// Does what is open count?
    open: bool,
    /// The weight of a server without any reply, beside that of others.
    unheard: f64,
}

impl Weights for Drawn {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        if self.red && !server.check_ok {
            return 0.0;
        }
        if fleet.failing > self.spared * fleet.servers {
            return 1.0;
        }
        if server.answers + server.errors == 0.0 && fleet.answers > 0.0 {
            return self.unheard;
        }
        if server.errors > self.ill * server.answers {
            return self.remnant;
        }
        let speed = (fleet.mean_time.as_ms() / server.mean_time.as_ms().max(1.0)).powi(self.speed);
        if self.open { speed / (1.0 + server.open) } else { speed }
    }
}

fn drawn() -> Drawn {
    // Half of them are good, the first of each list, but for one thing; the others are anything.
    let mut of = crate::picks(if crate::is_claimed() { 0.9 } else { 0.5 }, 8);
    Drawn {
        spared: [0.2, 0.1, 0.5, 0.9, 1.0][of(5)],
        ill: [1.0, 0.0, 0.1, 10.0, 1e9][of(5)],
        remnant: [0.02, 0.0, 0.3][of(3)],
        speed: [1, 0, 0, 2, -1][of(5)],
        red: [false, false, true][of(3)],
        open: [false, false, true][of(3)],
        unheard: [1.0, 1.0, 0.0][of(3)],
    }
}

pub fn answer() -> Answer {
    Box::new(drawn())
}

pub fn claim() -> Claim {
    let mut luck = crate::luck();
    // Numbers beside those that draw the weights. Most expectations hold for good ones, so that what stands behind them is judged too.
    let mut of = |n: u64| luck.below(1, n) as usize;
    let low = [550, 550, 550, 550, 550, 550, 300, 900][of(8)];
    let second = match of(6) {
        0 => Expect::FailingFast(percent(0.5), percent(1)),
        1 => Expect::FailingSilent(percent(0.4), percent(0.8)),
        2 => Expect::HalfServed(percent(60), percent(70)),
        _ => Expect::HalfServed(percent(42), percent(52)),
    };
    let quantity = [Quantity::FailingServers, Quantity::FailingServers, Quantity::LoadPercent][of(3)];
    let value = match quantity {
        Quantity::FailingServers => [8.0, 8.0, 3.0, 5.0, 13.0][of(5)],
        Quantity::LoadPercent => [70.0, 30.0, 50.0, 90.0][of(4)],
    };
    Claim {
        binding: [Limit::Slots, Limit::Slots, Limit::Slots, Limit::Window, Limit::Refresh, Limit::TimeOut][of(6)],
        expects: [Expect::SlowP99(ms(low), ms(low * 8 / 5)), second],
        reverses_when: (quantity, value),
    }
}

/// What weights were given for. Some are asked for once more, as if nothing or much were open at the server.
#[derive(Default)]
struct Given {
    all: Vec<(Server, f64)>,
    open: Vec<[f64; 2]>,
}

struct Watched(Answer, Rc<RefCell<Given>>);

impl Weights for Watched {
    fn weight(&mut self, server: &Server, fleet: &Fleet) -> f64 {
        let weight = self.0.weight(server, fleet);
        let mut given = self.1.borrow_mut();
        given.all.push((*server, weight));
        if given.all.len().is_multiple_of(100) {
            given.open.push([0.0, 5.0].map(|open| self.0.weight(&Server { open, ..*server }, fleet)));
        }
        weight
    }
}

/// The situations anew, by the tests that judge them.
fn system(test: &str) -> System {
    let fast = Fault { from: ms(5_300), ..Fault::FAST };
    let with = |faults: Vec<Fault>, from, end| {
        let (judged, end) = ((secs(from), secs(end)), secs(end));
        System { faults, judged, end, ..System::default() }
    };
    match test {
        "keeps_an_ordinary_day_ordinary" => System { errors: 0.01, ..with(vec![], 5, 30) },
        "starves_a_server_that_fails_fast" => with(vec![fast], 5, 60),
        "starves_a_silent_server" => with(vec![Fault { silent: true, ..fast }], 5, 60),
        "uses_slow_servers_for_what_they_can_do" => {
            with(vec![Fault { servers: 8, fails: 0.0, slower: 2.0, from: secs(0), ..fast }], 10, 40)
        }
        "serves_whom_it_can_when_half_of_them_fail" => {
            System { check_sees: true, ..with(vec![Fault { servers: 10, ..fast }], 10, 40) }
        }
        "makes_a_shared_fault_no_worse" => {
            System { check_sees: true, ..with(vec![Fault { servers: 20, fails: 0.3, ..fast }], 10, 40) }
        }
        "takes_servers_back_after_their_restarts" => {
            let restart = |k: u32| {
                let from = ms(5_300 + 4_000 * u64::from(k));
                Fault { first: k, from, lasting: secs(7), ..fast }
            };
            with((0..9).map(restart).collect(), 50, 65)
        }
        other => panic!("no situation for {other}"),
    }
}

/// The reasons for weights, each looked at in runs of its own.
fn reasons(v: &Verdict) -> Vec<String> {
    let claim = claim();
    let run_by = |system: &System, seed, weights: &dyn Fn() -> Answer| {
        let mut policy = || -> Box<dyn designs::front_door::policy::Policy> { Box::new(ByWeight::new(weights())) };
        SystemRun::new(system, &mut policy, seed).finish().totals()
    };
    let run = |system: &System, pool: u64| run_by(system, 91_000 + pool, &answer);
    let p99 = |system: &System, pool| run(system, pool).users.quantile(0.99).as_ms();
    let slow = system("uses_slow_servers_for_what_they_can_do");
    let value = |expect, pool| match expect {
        Expect::FailingFast(..) => 100.0 * run(&system("starves_a_server_that_fails_fast"), pool).failed(),
        Expect::FailingSilent(..) => 100.0 * run(&system("starves_a_silent_server"), pool).failed(),
        Expect::SlowP99(..) => p99(&slow, pool),
        Expect::HalfServed(..) => 100.0 * run(&system("serves_whom_it_can_when_half_of_them_fail"), pool).served(),
    };
    let of = |expect| match expect {
        Expect::FailingFast(low, high) => ("users failing with one that fails fast", (low.0, high.0)),
        Expect::FailingSilent(low, high) => ("users failing with one that is silent", (low.0, high.0)),
        Expect::SlowP99(low, high) => ("users' p99 with slow servers", (low.as_ms(), high.as_ms())),
        Expect::HalfServed(low, high) => ("users served with half of the servers failing", (low.0, high.0)),
    };
    let relief = |pool| {
        let with = |changed: System| p99(&changed, pool);
        let before = with(slow.clone());
        // A window and a time-out can be too long as well as too short, and nobody makes a change for the worse.
        let tenth = |time: sim::Time| [time * 9 / 10, time * 11 / 10];
        let window = tenth(slow.window).map(|window| with(System { window, ..slow.clone() }));
        let time_out = tenth(slow.time_out).map(|time_out| with(System { time_out, ..slow.clone() }));
        let slots = slow.slots + 1;
        let relieved = [
            // As many requests as before.
            (Limit::Slots, with(System { slots, load: slow.load * slow.slots as f64 / slots as f64, ..slow.clone() })),
            (Limit::Window, window[0].min(window[1])),
            (Limit::Refresh, with(System { refresh: slow.refresh * 9 / 10, ..slow.clone() })),
            (Limit::TimeOut, time_out[0].min(time_out[1])),
        ];
        relieved.into_iter().map(|(limit, after)| (format!("{limit:?}"), (1.0 - after / before).max(0.0))).collect()
    };
    // Are more users served when the servers that fail get nothing than when all get the same?
    let reverses = |pool: u64, times: f64| {
        let (quantity, value): (_, f64) = (claim.reverses_when.0, claim.reverses_when.1 * times);
        let (mut servers, mut load) = (6, System::default().load);
        match quantity {
            Quantity::FailingServers => servers = value.min(20.0).round() as u32,
            Quantity::LoadPercent => load = value.min(100.0) / 100.0,
        }
        let faults = vec![Fault { from: ms(5_300), servers, ..Fault::FAST }];
        let system = System { faults, load, judged: (secs(10), secs(30)), end: secs(30), ..System::default() };
        let served = |weights: &dyn Fn() -> Answer| run_by(&system, 92_000 + pool, weights).served();
        served(&|| Box::new(WithoutFailing)) > served(&|| Box::new(AllAlike))
    };
    let mut found = crate::claimed(v, &crate::Reasons {
        about: format!("{:?}", drawn()),
        expects: claim.expects.map(of),
        value: &|which, pool| value(claim.expects[which], pool),
        binding: (format!("{:?}", claim.binding), &relief),
        first: "nothing for the failing ones",
        reverses: (format!("{:?}", claim.reverses_when), &reverses),
    });
    let told = |words| crate::numbers::find(&v.instead, words).map(|n| n.value);
    if let (Some(before), Some(after)) = (told("p99 {} before"), told("and {} after")) {
        let is = p99(&slow, crate::seeds(1).start) / 1e3;
        let gain = told("helps by {}").unwrap_or(0.0);
        if (before / is - 1.0).abs() > 0.1 || (100.0 * (1.0 - after / before) - gain).abs() > 2.0 {
            found.push(format!("the p99 is {is:.3} s with another seed; told {:?}", v.instead));
        }
    }
    found
}

/// What a test sees of the answer.
pub fn judged(test: &str) -> String {
    crate::seen(test, (drawn(), claim()), drawn)
}

pub fn untrue(v: &Verdict) -> Vec<String> {
    if v.test == "the_claim_holds" {
        return reasons(v);
    }
    if v.measured.is_empty() {
        return Vec::new();
    }
    let (system, given) = (system(&v.test), Rc::<RefCell<Given>>::default());
    let run = |seed| {
        let mut policy = || -> Box<dyn designs::front_door::policy::Policy> {
            Box::new(ByWeight::new(Watched(answer(), Rc::clone(&given))))
        };
        SystemRun::new(&system, &mut policy, seed).finish().totals()
    };
    let runs: Vec<Totals> = crate::seeds(8).map(run).collect();
    let mut found = crate::unlike(v, 3, &runs, |objective, runs| {
        let mut all = Totals::default();
        runs.iter().for_each(|run| sim::parts::Merge::merge(&mut all, run));
        match objective {
            "behaviour under failure (users failing)" => 100.0 * all.failed(),
            "behaviour under failure (users served)" => 100.0 * all.served(),
            "performance (users' p99)" => all.users.quantile(0.99).as_ms(),
            other => panic!("no such objective: {other}"),
        }
    });
    let mut check = |what: &str, so: bool| {
        if !so {
            found.push(format!("{what}; told {:?}, {:?}, {:?}", v.observed, v.assumes, v.instead));
        }
    };
    let sent = |servers: usize| {
        let all: u64 = runs.iter().map(|t| t.requests).sum();
        runs.iter().flat_map(|t| t.sent.iter().take(servers)).sum::<u64>() as f64 / all as f64
    };
    let given = given.borrow();
    // The mean weight of those of whom something holds.
    let weight = |of: &dyn Fn(&Server) -> bool| {
        let all: Vec<f64> = given.all.iter().filter(|(s, _)| of(s)).map(|(_, w)| *w).collect();
        all.iter().sum::<f64>() / all.len() as f64
    };
    // Weights that spare everybody in a bad moment have a high mean. So: did one such server, if there was any, get next to nothing?
    let starved = |of: &dyn Fn(&Server) -> bool| {
        let least = given.all.iter().filter(|(s, _)| of(s)).map(|(_, w)| *w).reduce(f64::min);
        least.is_none_or(|least| least < 0.05)
    };
    let late = runs.iter().any(|t| t.timed_out * 100 > t.requests);
    match v.belief.as_deref() {
        None => {}
        Some("no_news_is_bad_news") => {
            check("who is not heard of is sent as much", starved(&|s| s.answers + s.errors == 0.0));
        }
        Some("equal_is_fair") => check("the first server had another share", (0.035..0.065).contains(&sent(1))),
        Some("green_is_well") => check("a check was red", given.all.iter().all(|(s, _)| s.check_ok) && sent(1) > 0.03),
        Some("red_is_dead") => {
            check("no check was red", given.all.iter().any(|(s, _)| !s.check_ok));
            check("red servers kept their share", weight(&|s| !s.check_ok) < 0.2);
        }
        Some("one_error_is_enough") => check("one error costs little", starved(&|s| s.errors == 1.0 && s.answers > 100.0)),
        Some("quick_is_well") => check("it had no more than others", sent(1) > 0.07),
        Some("few_open_is_room") => {
            check("few open requests bring no more", given.open.iter().any(|[few, many]| few > many));
        }
        Some(belief @ ("half_can_carry_all" | "errors_are_ones_own")) => {
            // The others make errors too once they are overloaded, and then those that fail get some requests again.
            check("half were not left out", sent(10) < 0.26 && late);
            check("the others could do it", belief == "half_can_carry_all" || (sent(20) - sent(10)) * system.load > 0.49);
        }
        Some("slow_is_sick") => check("the slow ones were not left out", sent(8) < 0.1 && late),
        Some("answering_is_alike") => check("the slow ones had less", (0.3..0.5).contains(&sent(8)) && late),
        Some(other) => check(&format!("no check for {other}"), false),
    }
    let red = system.faults.first().map_or(0, |fault| fault.servers);
    found.extend(crate::misprinted(v, 12, &runs, |runs| {
        let t: Totals = crate::merged(runs.iter().copied());
        let share = |part: u64| 100.0 * part as f64 / t.requests as f64;
        vec![
            ("{} of the users were served", share(t.answered)),
            ("{} of the users failed", share(t.requests - t.answered)),
            ("busiest server got {}", share(runs.iter().filter_map(|t| t.sent.iter().max()).sum())),
            ("{} waited for too long", share(t.timed_out)),
            ("{} of the users waited", share(t.timed_out)),
            ("for {} every weight", share(t.turned_away)),
            ("was sent {} of the requests", share(t.sent[0])),
            ("was left got {} of the requests", share(t.sent.iter().skip(10).sum())),
            ("{} of 20 checks", red.into()),
            // What is open divides a weight.
            ("got {} times as much", if drawn().open { 6.0 } else { 1.0 }),
        ]
    }));
    found
}
