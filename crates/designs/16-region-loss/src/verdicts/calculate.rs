//! Step `calculate`: formulas for headroom and availability, checked against cases that can be worked out by hand.

use crate::FOLDER;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};

/// Total fleet size, as a percentage of the machines that the load requires: `(regions, regions that may be lost)`.
pub type Fleet = fn(u32, u32) -> Percent;
/// The highest utilisation at which one region's users can all be moved at once: `(regions, load factor of a newly
/// moved user)`.
pub type MaxUtilisation = fn(u32, f64) -> Percent;
/// The availability of services in series: `(availability of each service, number of services)`.
pub type Series = fn(Percent, u32) -> Percent;

static A_THIRD_MORE: Mistake = Mistake {
    key: "a_third_more",
    assumes: "surviving the loss of a third of the regions takes a third more machines",
    instead: "you added the lost regions' share of the fleet, but some of the added machines are in those regions \
              and are lost too",
    ask: "how many of your machines are left after the loss?",
};

static MOVED_USERS_ARE_WARM: Mistake = Mistake {
    key: "moved_users_are_warm",
    assumes: "a newly moved user generates the same load as any other user",
    instead: "your formula leaves enough headroom only once the caches are warm",
    ask: "how much load arrives in the first minute?",
};

static EVERY_USER_IS_COLD: Mistake = Mistake {
    key: "every_user_is_cold",
    assumes: "every user generates the load of a newly moved user after the move",
    instead: "your formula applies the extra load to the surviving regions' own users too, but their caches are warm",
    ask: "whose data is missing from the surviving regions' caches?",
};

static THE_TARGET_IS_THE_CAPACITY: Mistake = Mistake {
    key: "the_target_is_the_capacity",
    assumes: "the surviving regions may be filled only to the policies' 95% target",
    instead: "your formula includes that safety margin, which is sensible in practice, but this step asks for the \
              limit at 100% of capacity",
    ask: "what does your formula give if the surviving regions may be completely full?",
};

/// The utilisation that the brief's policies aim for.
const TARGET: f64 = 0.95;
const HOURS_A_YEAR: f64 = 8_760.0;

static AS_GOOD_AS_EACH: Mistake = Mistake {
    key: "as_good_as_each",
    assumes: "a system is as available as each of the services it depends on",
    instead: "you returned the availability of one service, but the services fail at different times, and each \
              failure takes the system down",
    ask: "if two independent services are each up 50% of the time, how often are both up?",
};

/// Checks `fleet` against cases that can be worked out by hand.
#[track_caller]
pub fn fleet(f: Fleet) -> Formula {
    let case = |regions: u32, lost: u32| Case {
        description: format!("{regions} regions, of which {lost} may be lost"),
        actual: move || f(regions, lost).0,
        expected: 100.0 * f64::from(regions) / f64::from(regions - lost),
        tolerance: 1e-6,
        mistakes: vec![
            (100.0 + 100.0 * f64::from(lost) / f64::from(regions), &A_THIRD_MORE),
            (
                100.0 * f64::from(regions) / f64::from(regions - lost) / TARGET,
                &THE_TARGET_IS_THE_CAPACITY,
            ),
        ],
    };
    let ask = "what share of the total load must each region be able to carry, and how many regions are there?";
    Formula::new(FOLDER, "%", ask)
        .cases([case(2, 1), case(3, 1), case(4, 1), case(3, 2), case(5, 0), case(6, 1)])
        .conclude(move || {
            let [two, three, six] = [2, 3, 6].map(|regions| f(regions, 1).0 - 100.0);
            format!(
                "By your formula, surviving the loss of a region takes {two:.0}% extra machines with two regions, \
                 {three:.0}% with the brief's three, and {six:.0}% with six. So closing the third region to save \
                 money would make the fleet larger."
            )
        })
}

/// Checks `most_busy` against cases that can be worked out by hand.
#[track_caller]
pub fn most_busy(f: MaxUtilisation) -> Formula {
    let case = |regions: u32, cold: f64| {
        let left = f64::from(regions - 1);
        Case {
            description: format!("{regions} regions, {cold}× load from a newly moved user"),
            actual: move || f(regions, cold).0,
            expected: 100.0 * left / (left + cold),
            tolerance: 1e-6,
            mistakes: vec![
                (100.0 * left / (left + 1.0), &MOVED_USERS_ARE_WARM),
                (100.0 * left / (left + 1.0) / cold, &EVERY_USER_IS_COLD),
                (100.0 * TARGET * left / (left + cold), &THE_TARGET_IS_THE_CAPACITY),
            ],
        }
    };
    let ask = "how many regions' worth of load arrives, and how many regions are left to carry it?";
    Formula::new(FOLDER, "%", ask)
        .cases([
            case(2, 3.0),
            case(4, 1.0),
            case(5, 4.0),
            case(7, 2.0),
            case(4, 2.0),
            case(5, 2.0),
        ])
        .conclude(move || {
            let [four, five] = [4, 5].map(|regions| f(regions, 2.0).0);
            format!(
                "By your formula, with the brief's 2× load from a newly moved user, four regions may run at \
                 {four:.1}% and five at {five:.1}%. So at the brief's 66% utilisation, moving everyone at once takes \
                 five regions, and you have three."
            )
        })
}

/// Checks `in_series` against cases that can be worked out by hand.
#[track_caller]
pub fn in_series(f: Series) -> Formula {
    let case = |services: u32, each: f64| Case {
        description: format!("a {services}-service chain, with each service {each}% available"),
        actual: move || f(percent(each), services).0,
        expected: 100.0 * libm::pow(each / 100.0, f64::from(services)),
        tolerance: 1e-6,
        mistakes: vec![(each, &AS_GOOD_AS_EACH)],
    };
    let ask = "out of 100 requests, how many get through the first service, and how many of those get through the \
               second?";
    Formula::new(FOLDER, "%", ask)
        .cases([case(2, 50.0), case(3, 90.0), case(30, 99.99), case(1, 99.0)])
        .conclude(move || {
            let all = f(percent(99.99), 30);
            format!(
                "By your formula, a system that needs 30 services, each 99.99% available, is {:.2}% available. It is \
                 down for {:.0} hours a year although each service is down for less than one, so it can't promise \
                 even 99.9%.",
                all.0,
                (1.0 - all.fraction()) * HOURS_A_YEAR
            )
        })
}
