//! Step `calculate`: checks the formulas for majorities and for the shortest safe lease.

use crate::FOLDER;
use crate::lab::facts::MINUTES_PER_YEAR;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use models::replication::{no_majority, tolerated};

/// How many members can fail: `(members)`.
pub type MayFail = fn(u32) -> u32;
/// Share of the time without a majority: `(members, share of the time that each is down)`.
pub type Without = fn(u32, Percent) -> Percent;
/// The shortest safe lease duration: `(self-fencing deadline, clock drift, maximum write delay)`, all times in seconds.
pub type Term = fn(f64, Percent, f64) -> f64;

/// Returns the share of the time that exactly `k` members are down, if each is down independently for the share `down`.
pub fn exactly_down(k: u32, members: u32, down: Percent) -> Percent {
    if k > members {
        return percent(0);
    }
    let ways: f64 = (0..k).map(|i| f64::from(members - i) / f64::from(i + 1)).product();
    let p = down.fraction();
    Percent::of(ways * libm::pow(p, f64::from(k)) * libm::pow(1.0 - p, f64::from(members - k)))
}

static HALF_IS_ENOUGH: Mistake = Mistake {
    key: "half_is_enough",
    assumes: "half of the members are enough to make a decision",
    instead: "your result leaves exactly half of the members up, but the other half may also be healthy, on the other \
              side of a network partition",
    ask: "if a partition splits four members into two pairs, which pair grants the lease?",
};

static ONE_IS_ENOUGH: Mistake = Mistake {
    key: "one_is_enough",
    assumes: "the service is available as long as one member is up",
    instead: "you counted only the time when all the members are down",
    ask: "how can the last member tell whether the others have crashed or are making decisions without it?",
};

static ONLY_THE_LEAST: Mistake = Mistake {
    key: "only_the_least",
    assumes: "the only case that counts has just enough failures to lose the majority",
    instead: "you left out the time when even more members are down",
    ask: "is there a majority when all the members are down?",
};

static A_SLOW_CLOCK_STOPS_SOONER: Mistake = Mistake {
    key: "a_slow_clock_stops_sooner",
    assumes: "a holder with a slow clock stops sooner",
    instead: "you shortened the holder's deadline by the clock drift, but the lock service counts real seconds",
    ask: "if a clock runs at half speed, how long does it take to advance by 10 s?",
};

static DRIFT_IS_ADDED: Mistake = Mistake {
    key: "drift_is_added",
    assumes: "a clock that runs 50% slow takes 50% longer to reach the deadline",
    instead: "you added the drift to the deadline, but the clock also runs slow during that extra time",
    ask: "what does a clock that runs at half speed show after 15 real seconds?",
};

/// Checks `may_fail` against cases that can be worked out by hand.
#[track_caller]
pub fn may_fail(f: MayFail) -> Formula {
    let case = |members: u32| Case {
        description: format!("a cluster of {members}"),
        actual: move || f64::from(f(members)),
        expected: f64::from(tolerated(members)),
        tolerance: 1e-9,
        mistakes: vec![(f64::from(members / 2), &HALF_IS_ENOUGH)],
    };
    let ask = "how many members make a majority, and how many does that leave?";
    Formula::new(FOLDER, "", ask).cases([3, 4, 5, 6, 1, 9].map(case))
}

/// Checks `without_majority` against cases that can be worked out by hand.
#[track_caller]
pub fn without_majority(f: Without) -> Formula {
    let case = |members: u32, down: f64| {
        let expected = 100.0 * no_majority(members, down / 100.0);
        let exactly = |k| exactly_down(k, members, percent(down)).0;
        Case {
            description: format!("{members} members, each down {down}% of the time"),
            actual: move || f(members, percent(down)).0,
            expected,
            tolerance: 1e-6 * expected,
            mistakes: vec![
                (exactly(members), &ONE_IS_ENOUGH),
                (exactly(tolerated(members) + 1), &ONLY_THE_LEAST),
            ],
        }
    };
    let ask = "how many members have to be down for the majority to be lost? List every such number";
    Formula::new(FOLDER, "%", ask)
        .cases([case(3, 50.0), case(3, 10.0), case(4, 10.0), case(5, 1.0)])
        .conclude(move || {
            let [three, five] = [3, 5].map(|members| MINUTES_PER_YEAR * f(members, percent(1)).fraction());
            format!(
                "By your formula, the brief's three members have no majority for {three:.0} minutes a year, and five \
             would cut that to {five:.0}. A 99.99% availability target allows 53 minutes, so it needs five members."
            )
        })
}

/// Checks `shortest_term` against cases that can be worked out by hand.
#[track_caller]
pub fn shortest_term(f: Term) -> Formula {
    let case = |deadline: f64, drift: f64, delay: f64| Case {
        description: format!(
            "the holder stops after {deadline} s, its clock runs {drift}% slow, and a write is delayed by up to \
             {delay} s"
        ),
        actual: move || f(deadline, percent(drift), delay),
        expected: deadline / (1.0 - drift / 100.0) + delay,
        tolerance: 1e-6,
        mistakes: vec![
            (deadline * (1.0 - drift / 100.0) + delay, &A_SLOW_CLOCK_STOPS_SOONER),
            (deadline * (1.0 + drift / 100.0) + delay, &DRIFT_IS_ADDED),
        ],
    };
    let ask = "when does the holder send its last write, in real seconds, and when does that write arrive?";
    Formula::new(FOLDER, " s", ask).cases([
        case(10.0, 50.0, 0.0),
        case(10.0, 0.0, 3.0),
        case(12.0, 25.0, 2.0),
        case(10.0, 20.0, 90.0),
    ]).conclude(move || {
        format!(
            "Packets have been delayed for 90 s in production. By your formula, the brief's holder would need a {:.0} s \
             lease to be safe from that, even with a perfect clock, so its 15 s lease can't protect the list on its own.",
            f(10.0, percent(0), 90.0)
        )
    })
}
