//! Step `calculate`: checks four formulas against hand-calculated cases, their properties and the simulator.

use crate::FOLDER;
use crate::model::policy::Policy;
use crate::model::rules::{LeastConnections, PowerOfChoices, Ties};
use crate::model::system::{Fault, System};
use crate::verdicts::trial::pooled;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::Percent;
use models::balancing;
use sim::{Time, ms, secs};

/// Share of a server that gets every request while it is idle: `(requests per second, its latency)`.
pub type FirstInList = fn(f64, Time) -> Percent;
/// Share of an always idle server when ties are broken at random: `(servers, requests in flight at the others)`.
pub type RandomTies = fn(u32, f64) -> Percent;
/// Share of an always idle server when a few are sampled: `(servers, sample size, probability that another is busy)`.
pub type SomeDrawn = fn(u32, u32, Percent) -> Percent;
/// Share of one server when all in-flight counts are equal: `(servers, usual latency, its latency)`.
pub type EquallyOpen = fn(u32, Time, Time) -> Percent;

static ALWAYS_FREE: Mistake = Mistake {
    key: "quick_is_no_time",
    assumes: "a fast response takes no time at all",
    instead: "until the outlier responds, it has a request in flight, so new requests go to other servers",
    ask: "how many requests arrive while the outlier is handling one?",
};

static EQUAL_SHARE: Mistake = Mistake {
    key: "one_of_many",
    assumes: "each of n servers gets 1/n of the requests",
    instead: "the policy compares in-flight counts, and the outlier's count behaves differently from the others",
    ask: "how many servers are idle when the next request arrives?",
};

static ALL_OTHERS_TIE: Mistake = Mistake {
    key: "others_stay_idle",
    assumes: "the other servers stay just as busy, however much traffic the outlier takes",
    instead: "requests that go to the outlier never reach the other servers, so more of those servers are idle",
    ask: "how many requests are in flight on the other servers once the outlier has taken its share?",
};

static ALWAYS_WINS: Mistake = Mistake {
    key: "always_wins",
    assumes: "an idle server wins whenever it is sampled",
    instead: "another server in the sample may be idle too, which makes it a tie",
    ask: "what happens when every server is idle?",
};

static MEAN_IDLE: Mistake = Mistake {
    key: "mean_idle_rivals",
    assumes: "the chance of winning a tie can be calculated from the mean number of idle rivals",
    instead: "you used the mean number of idle rivals, but 1 ÷ the mean of x is smaller than the mean of 1 ÷ x",
    ask: "if the outlier has one rival, which is busy 60% of the time, how often does the outlier win when the rival \
          is busy, and how often when the rival is idle?",
};

static BY_TIME: Mistake = Mistake {
    key: "slower_gets_more",
    assumes: "a server with higher latency gets more requests",
    instead: "your result is proportional to the outlier's latency, but it should be inversely proportional",
    ask: "if a fast server and a slow server each have five requests in flight, which completes more requests per \
          second?",
};

static FORGETS_OTHERS: Mistake = Mistake {
    key: "one_against_one",
    assumes: "the outlier competes with only one other server",
    instead: "the result should be its share of all traffic, and there are n − 1 other servers",
    ask: "what should your formula return when all servers have the same latency?",
};

/// Simulates the brief's system with a fault on the first server, and returns that server's share of the requests.
fn measured(load: f64, workers: usize, fault: Fault, policy: impl Policy + Copy + 'static) -> f64 {
    let measured_period = (secs(6), secs(50));
    let faults = vec![Fault { from: Time::ZERO, ..fault }];
    let system = System { load, workers, faults, measured_period, end: measured_period.1, ..System::default() };
    let totals = pooled(&system, 2, &mut || Box::new(policy));
    100.0 * totals.share(0)
}

/// Checks `first_in_list` against edge cases and the simulator.
#[track_caller]
pub fn first_in_list(f: FirstInList) -> Formula {
    let case = |description: &str, rate: f64, time: Time| {
        let mistakes = vec![(100.0, &ALWAYS_FREE), (5.0, &EQUAL_SHARE)];
        let expected = 100.0 / (1.0 + rate * time.as_secs());
        Case {
            description: description.into(),
            actual: move || f(rate, time).0,
            expected,
            tolerance: 0.05,
            mistakes,
        }
    };
    // One worker per server at 60% load is 120 requests/s. An error takes 1 ms, plus a 1 ms round trip.
    let simulated = measured(0.6, 1, Fault::FAST, LeastConnections::new(Ties::First));
    let ask = "after responding, how long does the outlier wait for its next request, and how long is it then busy?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("100 requests/s, latency of 10 ms", 100.0, ms(10)),
            case("500 requests/s, latency of 2 ms", 500.0, ms(2)),
            case("10 requests/s, latency of 300 ms", 10.0, ms(300)),
            case("1,000 requests/s, zero latency", 1_000.0, ms(0)),
        ])
        .case(Case {
            description: "120 requests/s, latency of 2 ms, compared with the simulator".into(),
            actual: move || f(120.0, ms(2)).0,
            expected: simulated,
            tolerance: 3.0,
            mistakes: Vec::new(),
        })
}

/// The share with random tie-breaking: the root of a s² + (n − a) s − 1 = 0, for n servers and a requests in flight.
fn random_tie_share(servers: u32, open: f64) -> f64 {
    let spare = f64::from(servers) - open;
    if open <= 0.0 {
        return 100.0 / f64::from(servers);
    }
    100.0 * (-spare + (spare * spare + 4.0 * open).sqrt()) / (2.0 * open)
}

/// Checks `ties_by_lot` against edge cases, its own equation and the simulator.
#[track_caller]
pub fn ties_by_lot(f: RandomTies) -> Formula {
    let case = |description: &str, servers: u32, open: f64| {
        let idle = f64::from(servers) - 1.0 - open;
        let mistakes = vec![
            (100.0 / f64::from(servers), &EQUAL_SHARE),
            (100.0 / (1.0 + idle.max(0.0)), &ALL_OTHERS_TIE),
        ];
        Case {
            description: description.into(),
            actual: move || f(servers, open).0,
            expected: random_tie_share(servers, open),
            tolerance: 0.1,
            mistakes,
        }
    };
    // One worker per server at 60% load is 120 requests/s. At 101 ms each, 12.1 are in flight.
    let simulated = measured(0.6, 1, Fault::FAST, LeastConnections::new(Ties::Random));
    let ask = "if the outlier gets the share you calculated, how many other servers are idle, and does 1 ÷ (1 + \
               idle) give that share again?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("20 servers, 12 requests in flight", 20, 12.0),
            case("20 servers, 19 requests in flight", 20, 19.0),
            case("10 servers, 8 requests in flight", 10, 8.0),
            case("50 servers, 5 requests in flight", 50, 5.0),
            case("20 servers, no requests in flight", 20, 0.0),
        ])
        .case(Case {
            description: "20 servers, 12.1 requests in flight, compared with the simulator".into(),
            actual: move || f(20, 12.1).0,
            expected: simulated,
            tolerance: 0.2 * simulated,
            mistakes: Vec::new(),
        })
}

/// Checks `some_drawn` against edge cases and the simulator.
#[track_caller]
pub fn some_drawn(f: SomeDrawn) -> Formula {
    let case = |description: &str, servers: u32, some: u32, busy: f64| {
        let wins = 100.0 * f64::from(some) / f64::from(servers);
        let idle = (f64::from(some) - 1.0) * (1.0 - busy / 100.0);
        let mistakes = vec![
            (100.0 / f64::from(servers), &EQUAL_SHARE),
            (wins, &ALWAYS_WINS),
            (wins / (1.0 + idle), &MEAN_IDLE),
        ];
        let expected = 100.0 * balancing::idle_server_share(servers, some, busy / 100.0);
        Case {
            description: description.into(),
            actual: move || f(servers, some, Percent(busy)).0,
            expected,
            tolerance: 0.02,
            mistakes,
        }
    };
    let simulated = measured(0.6, 8, Fault::FAST, PowerOfChoices { choices: 2 });
    let ask = "with a sample of two, how often does the outlier win when its rival is busy, how often when its rival \
               is idle, and how likely is each case?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("20 servers, 2 sampled, 60% of the others busy", 20, 2, 60.0),
            case("20 servers, 2 sampled, all others busy", 20, 2, 100.0),
            case("20 servers, 3 sampled, 50% of the others busy", 20, 3, 50.0),
            case("10 servers, 1 sampled, 80% of the others busy", 10, 1, 80.0),
            case("10 servers, 4 sampled, all others idle", 10, 4, 0.0),
        ])
        .case(Case {
            description: "20 servers, 2 sampled, 99% of the others busy, compared with the simulator".into(),
            actual: move || f(20, 2, Percent(99.0)).0,
            expected: simulated,
            tolerance: 0.6,
            mistakes: Vec::new(),
        })
}

/// Checks `equally_open` against edge cases and the simulator, with a fast-failing server and a hung one.
#[track_caller]
pub fn equally_open(f: EquallyOpen) -> Formula {
    let case = |description: &str, servers: u32, usual: u64, outlier: u64| {
        let others = f64::from(servers) - 1.0;
        let (u, o) = (usual as f64, outlier as f64);
        let mistakes = vec![
            (100.0 / f64::from(servers), &EQUAL_SHARE),
            (100.0 * o / (o + others * u), &BY_TIME),
            (100.0 * u / (u + o), &FORGETS_OTHERS),
        ];
        let expected = 100.0 * balancing::least_connections_share(servers, u, o);
        Case {
            description: description.into(),
            actual: move || f(servers, ms(usual), ms(outlier)).0,
            expected,
            tolerance: 0.02,
            mistakes,
        }
    };
    let at = |load: f64, fault: Fault| measured(load, 8, fault, LeastConnections::new(Ties::Random));
    let fast_failing = at(0.9, Fault { takes: ms(49), ..Fault::FAST });
    let silent = at(0.9, Fault { hangs: true, ..Fault::FAST });
    let ask = "if a server always has five requests in flight and each takes 100 ms, how many does it complete per \
               second?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("20 servers, usual latency 100 ms, outlier 20 ms", 20, 100, 20),
            case("20 servers, usual latency 100 ms, outlier 1,000 ms", 20, 100, 1_000),
            case("2 servers, usual latency 50 ms, outlier 10 ms", 2, 50, 10),
            case("10 servers, all with a latency of 80 ms", 10, 80, 80),
        ])
        .case(Case {
            description: "20 servers, usual latency 101 ms, outlier failing in 50 ms, compared with the simulator"
                .into(),
            actual: move || f(20, ms(101), ms(50)).0,
            expected: fast_failing,
            tolerance: 0.15 * fast_failing,
            mistakes: Vec::new(),
        })
        .case(Case {
            description: "20 servers, usual latency 101 ms, outlier timing out after 1,000 ms, compared with the \
                          simulator"
                .into(),
            actual: move || f(20, ms(101), ms(1_000)).0,
            expected: silent,
            tolerance: 0.25 * silent,
            mistakes: Vec::new(),
        })
}
