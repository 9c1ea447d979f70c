//! Step `calculate`: checks the formulas for lock throughput, repeated charges and the break-even cost.

use crate::FOLDER;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};

static ONLY_THE_COMMIT_LOCKS: Mistake = Mistake {
    key: "only_the_commit_locks",
    assumes: "a row is locked only while the database is working on it",
    instead: "your result leaves out the call to the provider",
    ask: "what is the next buyer doing while the provider handles this buyer's card?",
};

static SHOPPERS_RETRY_ONCE: Mistake = Mistake {
    key: "shoppers_retry_once",
    assumes: "a shopper checks out at most twice",
    instead: "you counted the second checkout, but no later ones",
    ask: "what happens if the second checkout also ends in an error?",
};

static EVERY_ERROR_LOSES_A_SALE: Mistake = Mistake {
    key: "every_error_loses_a_sale",
    assumes: "every shopper who sees an error is a lost sale",
    instead: "your result doesn't depend on the share of shoppers that the saga loses",
    ask: "what does a shopper cost you if they try again after the outage has ended?",
};

/// Checks `lock_throughput(call, commit)` against cases that can be worked out by hand.
#[track_caller]
pub fn lock_throughput(f: fn(f64, f64) -> f64) -> Formula {
    let case = |call: f64, commit: f64| Case {
        description: format!("a call takes {call} s and a commit takes {commit} s"),
        actual: move || f(call, commit),
        expected: 1.0 / (call + commit),
        tolerance: 1e-6,
        mistakes: vec![(1.0 / commit, &ONLY_THE_COMMIT_LOCKS)],
    };
    Formula::new(
        FOLDER,
        " per s",
        "how long does each order hold the lock, and how many can hold it at once?",
    )
    .cases([case(0.4, 0.1), case(0.0, 0.005), case(4.99, 0.01), case(0.02, 0.005)])
    .conclude(move || {
        format!(
            "By your formula, a row with 5 ms commits can take {:.0} orders/s, but only {:.0} if it stays locked \
                 during a 0.5 s call. More servers would not help.",
            f(0.0, 0.005),
            f(0.5, 0.005)
        )
    })
}

/// Checks `charges_per_shopper(errors, retry)` against cases that can be worked out by hand.
#[track_caller]
pub fn charges_per_shopper(f: fn(Percent, Percent) -> f64) -> Formula {
    let case = |errors: f64, retry: f64| {
        let again = errors * retry / 1e4;
        Case {
            description: format!(
                "{errors}% of checkouts show an error, and {retry}% of errors lead to another checkout"
            ),
            actual: move || f(percent(errors), percent(retry)),
            expected: 1.0 / (1.0 - again),
            tolerance: 1e-3,
            mistakes: vec![(1.0 + again, &SHOPPERS_RETRY_ONCE)],
        }
    };
    Formula::new(
        FOLDER,
        "",
        "what is the probability that one checkout is followed by another?",
    )
    .cases([case(100.0, 50.0), case(50.0, 40.0), case(10.0, 70.0), case(75.0, 100.0)])
    .conclude(move || {
        format!(
            "By your formula, if every write fails after its charge, the brief's shoppers are each charged {:.1} \
                 times on average. Writing first would stop those checkouts before any money moved.",
            f(percent(100), percent(70))
        )
    })
}

/// Checks `break_even_cost(lost, doubled, margin)` against cases that can be worked out by hand.
#[track_caller]
pub fn break_even_cost(f: fn(Percent, Percent, f64) -> f64) -> Formula {
    let case = |lost: f64, charged_twice: f64, margin: f64| Case {
        description: format!(
            "the saga loses {lost}% of shoppers at ${margin} each, and the outbox charges {charged_twice}% twice"
        ),
        actual: move || f(percent(lost), percent(charged_twice), margin),
        expected: lost * margin / charged_twice,
        tolerance: 1e-6,
        mistakes: vec![(100.0 * margin / charged_twice, &EVERY_ERROR_LOSES_A_SALE)],
    };
    Formula::new(FOLDER, " dollars", "what does each protocol lose per 100 shoppers?")
        .cases([case(50.0, 10.0, 10.0), case(80.0, 5.0, 2.0), case(30.0, 60.0, 40.0)])
        .conclude(move || {
            format!(
                "By your formula, if an outage loses 90% of shoppers with the saga or charges 9% twice with the \
                 outbox, the outbox is cheaper until a wrong charge costs ${:.0}. The brief puts that cost at $12.",
                f(percent(90), percent(9), 10.0)
            )
        })
}
