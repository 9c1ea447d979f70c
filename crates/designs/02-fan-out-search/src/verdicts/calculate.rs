//! Step `calculate`: four formulas, checked against published numbers, properties and the simulator.

use crate::FOLDER;
use crate::model::policy::Policy;
use crate::model::rules::{HedgeAfter, NeverHedge};
use crate::model::system::Cell;
use crate::verdicts::trial::pooled;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use sim::{Time, ms};

/// The percentage of queries that hit at least one slow leaf: `(percentage of slow leaf responses, leaves)`.
pub type ShareOfQueries = fn(Percent, u32) -> Percent;
/// The percentage of leaf responses that are allowed to be slow, given a target for queries: `(percentage of slow
/// queries, leaves)`.
pub type LeafShare = fn(Percent, u32) -> Percent;
/// The percentage of leaf requests that are still late despite hedging: `(late at x, late at x − delay)`.
pub type StillLate = fn(Percent, Percent) -> Percent;
/// The number of busy workers per machine: `(queries per second, mean processing time, replicas, extra requests)`.
pub type BusySlots = fn(f64, Time, u32, Percent) -> f64;

/// The number of runs that are pooled when a formula is compared with the simulator.
const RUNS: u64 = 3;

static LEAF_IS_USER: Mistake = Mistake {
    key: "leaf_share_is_user_share",
    assumes: "a query is no more likely to be slow than a single leaf is",
    instead: "a query waits for all of its leaves, and any one of them can be slow",
    ask: "with two leaves, in how many ways can a query hit a slow one?",
};

static SHARES_ADD: Mistake = Mistake {
    key: "shares_add_up",
    assumes: "the leaves' probabilities of being slow add up",
    instead: "a query that hits two slow leaves is still only one slow query, but a sum counts it twice",
    ask: "what is the probability that none of the leaves is slow?",
};

static HALVED: Mistake = Mistake {
    key: "two_copies_halve",
    assumes: "hedging halves the percentage of late requests",
    instead: "the result is late only if both requests are late, and the hedged request started later",
    ask: "what is the probability that two independent rare events both happen?",
};

static SECOND_ALONE: Mistake = Mistake {
    key: "the_second_decides",
    assumes: "the original request no longer counts once a hedged request is sent",
    instead: "the original request keeps running, and usually completes in time even when the hedged request would \
              not",
    ask: "if the hedged request is late, which response could still arrive in time?",
};

static BOTH_AT_X: Mistake = Mistake {
    key: "both_begin_together",
    assumes: "both requests have been running for the same length of time",
    instead: "at time x, the hedged request has been running for only x − d, so it is more likely to be unfinished",
    ask: "when was the hedged request sent, and how likely is a request of that age to be unfinished?",
};

static FREE_HEDGES: Mistake = Mistake {
    key: "copies_are_free",
    assumes: "hedged requests add no load to this machine",
    instead: "whenever another replica of this shard is slow, the hedged request can come to this machine",
    ask: "which hedged requests does this machine process?",
};

static ONE_REPLICA: Mistake = Mistake {
    key: "replicas_all_work",
    assumes: "every replica processes every query",
    instead: "each original request goes to only one of the replicas",
    ask: "on average, how many of a query's 100 requests reach this machine?",
};

/// Checks `share_of_queries` against the two published results and edge cases.
#[track_caller]
pub fn share_of_queries(f: ShareOfQueries) -> Formula {
    let case = |description: &str, p: f64, n: u32, tolerance: f64| {
        let expected = 100.0 * (1.0 - (1.0 - p / 100.0).powi(n as i32));
        let sum = p * f64::from(n);
        let mistakes = vec![(p, &LEAF_IS_USER), (sum, &SHARES_ADD), (sum.min(100.0), &SHARES_ADD)];
        Case {
            description: description.into(),
            actual: move || f(percent(p), n).0,
            expected,
            tolerance,
            mistakes,
        }
    };
    let ask = "if each of two leaves is slow 10% of the time, in what percentage of queries is neither of them slow?";
    Formula::new(FOLDER, "%", ask).cases([
        case("10% slow, 2 leaves", 10.0, 2, 0.01),
        case("1% slow, 100 leaves", 1.0, 100, 0.5),
        case("0.01% slow, 2,000 leaves", 0.01, 2_000, 0.5),
        case("30% slow, 1 leaf", 30.0, 1, 0.01),
        case("none slow, 100 leaves", 0.0, 100, 1e-9),
        case("all slow, 3 leaves", 100.0, 3, 1e-9),
    ])
}

/// Checks `leaf_share` against the inverse formula and edge cases.
#[track_caller]
pub fn leaf_share(f: LeafShare) -> Formula {
    let case = |description: &str, q: f64, n: u32, tolerance: f64| {
        let expected = 100.0 * (1.0 - (1.0 - q / 100.0).powf(1.0 / f64::from(n)));
        let mistakes = vec![(q, &LEAF_IS_USER), (q / f64::from(n), &SHARES_ADD)];
        Case {
            description: description.into(),
            actual: move || f(percent(q), n).0,
            expected,
            tolerance,
            mistakes,
        }
    };
    let ask = "if you pass your result to `share_of_queries`, do you get back the percentage you started with?";
    Formula::new(FOLDER, "%", ask).cases([
        case("90% of queries, 100 leaves", 90.0, 100, 0.01),
        case("50% of queries, 69 leaves", 50.0, 69, 0.01),
        case("30% of queries, 1 leaf", 30.0, 1, 0.01),
        case("0% of queries, 100 leaves", 0.0, 100, 1e-9),
        case("1% of queries, 100 leaves", 1.0, 100, 0.001),
    ])
    .conclude(move || {
        format!(
            "By your formula, a p99 target for queries with 100 leaves lets only {:.2}% of leaf responses miss it. The \
             brief's leaf takes 2 s at that percentile, so a root that only waits can't promise complete responses \
             within its 1 s deadline.",
            f(percent(1), 100).0
        )
    })
}

/// Checks `still_late` against edge cases and, composed with `share_of_queries`, against the simulator.
#[track_caller]
pub fn still_late(f: StillLate, compose: ShareOfQueries) -> Formula {
    let case = |description: &str, a: f64, b: f64, tolerance: f64| {
        let mistakes = vec![(a / 2.0, &HALVED), (b, &SECOND_ALONE), (a * a / 100.0, &BOTH_AT_X)];
        let expected = a * b / 100.0;
        Case {
            description: description.into(),
            actual: move || f(percent(a), percent(b)).0,
            expected,
            tolerance,
            mistakes,
        }
    };
    // Simulate the queries slower than 50 ms when hedging after 18 ms. Each response also takes a network round trip.
    let leaf = Cell::default().leaf_times();
    let trips = Cell::default().network * 2;
    let late = |x: Time| Percent::of(leaf.survival(x - trips));
    let (first, second) = (late(ms(50)), late(ms(32)));
    let hedging: fn() -> Box<dyn Policy> = || Box::new(HedgeAfter { after: ms(18), budget: percent(100) });
    let measured = Percent::of(pooled(RUNS, &Cell::default(), hedging)[1].latencies.share_above(ms(50)));
    // Sampling noise alone moves the simulated value by about 10%.
    let tolerance = 0.3 * measured.0;
    let ask = "what should the result be if one of the two percentages is 0%, or 100%?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case("10% late at x, 20% late at x − delay", 10.0, 20.0, 0.01),
            case("1% late at x, hedged request sent at x", 1.0, 100.0, 0.001),
            case("none late at x", 0.0, 50.0, 1e-9),
        ])
        .case(Case {
            description: "queries slower than 50 ms when hedging after 18 ms, compared with the simulator".into(),
            actual: move || compose(f(first, second), 100).0,
            expected: measured.0,
            tolerance,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            format!(
                "By your formulas, hedging after 18 ms cuts the queries that take more than 50 ms from {:.0}% to \
                 {:.1}%. That is worth having, as long as the two replicas are slow independently.",
                compose(first, 100).0,
                compose(f(first, second), 100).0
            )
        })
}

/// Checks `busy_slots` against worked examples and the simulator.
#[track_caller]
pub fn busy_slots(f: BusySlots) -> Formula {
    let case = |description: &str, rate: f64, mean: Time, replicas: u32, extra: f64| {
        let all = rate * mean.as_ms() / 1_000.0 * (1.0 + extra / 100.0);
        let expected = all / f64::from(replicas);
        let without_hedging = expected / (1.0 + extra / 100.0);
        let mistakes = vec![(without_hedging, &FREE_HEDGES), (all, &ONE_REPLICA)];
        let actual = move || f(rate, mean, replicas, percent(extra));
        Case { description: description.into(), actual, expected, tolerance: 0.002 * expected, mistakes }
    };
    let t = pooled(RUNS, &Cell::default(), || Box::new(NeverHedge)).swap_remove(1);
    let workers = Cell::default().workers as f64;
    let leaf = Cell::default().leaf_times();
    let mean = leaf.mean();
    let measured = t.utilisation() * workers;
    let ask = "if a shard has two replicas and every request is hedged, how many requests does each replica process \
               per query?";
    Formula::new(FOLDER, " workers", ask)
        .cases([
            case(
                "1,000 queries/s, 20 ms, 2 replicas, 50% extra requests",
                1_000.0,
                ms(20),
                2,
                50.0,
            ),
            case(
                "300 queries/s, 10 ms, 3 replicas, no extra requests",
                300.0,
                ms(10),
                3,
                0.0,
            ),
            case(
                "the brief's cell in a storm, no extra requests",
                200.0,
                mean * 5,
                2,
                0.0,
            ),
            case(
                "the brief's cell in a storm, 100% extra requests",
                200.0,
                mean * 5,
                2,
                100.0,
            ),
        ])
        .case(Case {
            description: "the brief's cell in steady state, compared with the simulator".into(),
            actual: move || f(200.0, mean, 2, percent(0)),
            expected: measured,
            tolerance: 0.05 * measured,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let in_storm = |extra| f(200.0, mean * 5, 2, percent(extra));
            format!(
                "By your formula, the brief's 5× storm needs {:.1} of a machine's {workers} workers without hedging, \
                 and {:.1} if every request is hedged. The cell can carry the storm, but not the proposed policy as \
                 well.",
                in_storm(0),
                in_storm(100)
            )
        })
}
