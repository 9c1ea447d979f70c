//! Step `calculate`: three formulas, checked against cases that can be worked out by hand.

use crate::FOLDER;
use crate::model::system::System;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use figures::number;
use judge::Percent;
use sim::{Time, ms};

/// Queries per second after part of the cache is lost: `(requests/s, steady-state miss rate, share of the cache lost)`.
pub type AfterALoss = fn(f64, Percent, Percent) -> f64;
/// The largest share of the cache that can be lost: `(requests/s, steady-state miss rate, database capacity in
/// queries/s)`.
pub type Survivable = fn(f64, Percent, f64) -> Percent;
/// The mean number of queries for one key before its entry is refilled, with no coalescing: `(requests/s for that key,
/// query latency)`.
pub type Herd = fn(f64, Time) -> f64;

static PROPORTIONAL_INCREASE: Mistake = Mistake {
    key: "a_twentieth_more",
    assumes: "losing some percentage of the cache raises the database load by the same percentage",
    instead: "you scaled up the steady-state misses, but the extra load comes from requests that used to be hits",
    ask: "how many requests did the lost nodes serve from memory, and where do those requests go now?",
};

static ONLY_THE_LOST: Mistake = Mistake {
    key: "only_the_lost_nodes",
    assumes: "only requests for the lost nodes' keys reach the database",
    instead: "the surviving nodes still have their usual misses, which your formula leaves out",
    ask: "what is the database load when no node is lost?",
};

static COUNTED_TWICE: Mistake = Mistake {
    key: "counted_twice",
    assumes: "the steady-state misses and the lost nodes' requests can simply be added together",
    instead: "your formula counts the lost nodes' steady-state misses twice",
    ask: "how many of the requests to the lost nodes were already going to the database?",
};

static FULL_CAPACITY_IS_FREE: Mistake = Mistake {
    key: "all_room_is_free",
    assumes: "the database's full capacity is available for the lost nodes' traffic",
    instead: "misses on the surviving nodes already use part of that capacity",
    ask: "how many queries per second does the database already handle in steady state?",
};

static FIRST_FORGOTTEN: Mistake = Mistake {
    key: "first_forgotten",
    assumes: "the herd consists only of the requests that arrive while the first query is in flight",
    instead: "your formula leaves out the first query",
    ask: "which request started the herd?",
};

static WHOLE_QUERIES: Mistake = Mistake {
    key: "whole_queries",
    assumes: "the result must be a whole number of queries",
    instead: "you rounded the result, but the task asks for the average over many herds",
    ask: "if half of all herds have one query and the rest have two, what is the average?",
};

/// The steady-state miss rate of the system in the brief.
const MISS_RATE: Percent = Percent(1.6);
/// The request rate for its hottest key.
const HOTTEST_KEY_RATE: f64 = 190.0;

/// Checks `after_a_loss` against cases that can be worked out by hand.
#[track_caller]
pub fn after_a_loss(f: AfterALoss) -> Formula {
    let case = |description: &str, rate: f64, misses: f64, lost: f64| {
        let (m, l) = (misses / 100.0, lost / 100.0);
        let mistakes = vec![
            (rate * m * (1.0 + l), &PROPORTIONAL_INCREASE),
            (rate * l, &ONLY_THE_LOST),
            (rate * (m + l), &COUNTED_TWICE),
        ];
        Case {
            description: description.into(),
            actual: move || f(rate, Percent(misses), Percent(lost)),
            expected: rate * (m + l * (1.0 - m)),
            tolerance: 1e-6 * rate,
            mistakes,
        }
    };
    let ask = "with a 10% miss rate and half the cache lost, how many out of 100 requests reach the database?";
    Formula::new(FOLDER, " queries/s", ask)
        .cases([
            case(
                "200,000 requests/s, 3% miss rate, 5% of the cache lost",
                200_000.0,
                3.0,
                5.0,
            ),
            case(
                "2,000 requests/s, 2% miss rate, 20% of the cache lost",
                2_000.0,
                2.0,
                20.0,
            ),
            case(
                "1,000 requests/s, 10% miss rate, 50% of the cache lost",
                1_000.0,
                10.0,
                50.0,
            ),
        ])
        .case(Case {
            description: "1,000 requests/s, 10% miss rate, none of the cache lost".into(),
            actual: move || f(1_000.0, Percent(10.0), Percent(0.0)),
            expected: 100.0,
            tolerance: 1e-3,
            mistakes: Vec::new(),
        })
        .case(Case {
            description: "1,000 requests/s, 10% miss rate, the whole cache lost".into(),
            actual: move || f(1_000.0, Percent(10.0), Percent(100.0)),
            expected: 1_000.0,
            tolerance: 1e-3,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let shop = System::default();
            let load = f(shop.rate, MISS_RATE, Percent::of(1.0 / f64::from(shop.nodes)));
            format!(
                "By your formula, losing one of the shop's {} nodes for good sends {} to a database that can handle \
                 {}. The shop therefore depends on its cache for capacity as well as speed.",
                shop.nodes,
                number(load, 0, "queries/s"),
                number(shop.capacity(), 0, "")
            )
        })
}

/// Checks `survivable_loss` against cases that can be worked out by hand.
#[track_caller]
pub fn survivable(f: Survivable) -> Formula {
    let case = |description: &str, rate: f64, misses: f64, capacity: f64| {
        let m = misses / 100.0;
        let expected = 100.0 * (capacity / rate - m) / (1.0 - m);
        let mistakes = vec![
            (100.0 * capacity / rate, &FULL_CAPACITY_IS_FREE),
            (100.0 * (capacity / rate - m), &COUNTED_TWICE),
        ];
        Case {
            description: description.into(),
            actual: move || f(rate, Percent(misses), capacity).0,
            expected,
            tolerance: 1e-3,
            mistakes,
        }
    };
    let ask = "if you put your result into the first formula, what database load do you get?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case(
                "200,000 requests/s, 3% miss rate, capacity of 10,000 queries/s",
                200_000.0,
                3.0,
                10_000.0,
            ),
            case(
                "2,000 requests/s, 1.6% miss rate, capacity of 100 queries/s",
                2_000.0,
                1.6,
                100.0,
            ),
            case(
                "1,000 requests/s, 20% miss rate, capacity of 600 queries/s",
                1_000.0,
                20.0,
                600.0,
            ),
        ])
        .case(Case {
            description: "a database with capacity for every request".into(),
            actual: move || f(1_000.0, Percent(10.0), 1_000.0).0,
            expected: 100.0,
            tolerance: 1e-3,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let shop = System::default();
            let share = f(shop.rate, MISS_RATE, shop.capacity());
            format!(
                "By your formula, the shop can lose {} of its cache. To survive the loss of one node, it needs at \
                 least {} equally loaded nodes instead of {}.",
                number(share.0, 1, "%"),
                number((1.0 / share.fraction()).ceil(), 0, ""),
                shop.nodes
            )
        })
}

/// Checks `herd` against cases that can be worked out by hand.
#[track_caller]
pub fn herd(f: Herd) -> Formula {
    let case = |description: &str, rate: f64, time: u64| {
        let arrivals = rate * time as f64 / 1e3;
        Case {
            description: description.into(),
            actual: move || f(rate, ms(time)),
            expected: 1.0 + arrivals,
            tolerance: 1e-6,
            mistakes: vec![
                (arrivals, &FIRST_FORGOTTEN),
                (1.0 + arrivals.floor(), &WHOLE_QUERIES),
                (1.0 + arrivals.ceil(), &WHOLE_QUERIES),
            ],
        }
    };
    let ask = "how many more requests arrive while the first query is in flight?";
    Formula::new(FOLDER, " queries", ask)
        .cases([
            case("190 requests/s, 100 ms per query", 190.0, 100),
            case("10 requests/s, 50 ms per query", 10.0, 50),
            case("1,000 requests/s, 1 ms per query", 1_000.0, 1),
        ])
        .conclude(move || {
            let shop = System::default();
            let queries = f(HOTTEST_KEY_RATE, shop.service_time);
            format!(
                "By your formula, each change to the shop's hottest key causes {} when one would do. At {} changes a \
             second, that key alone would use the database's full capacity.",
                number(queries, 0, "queries"),
                number(shop.capacity() / queries, 0, "")
            )
        })
}
