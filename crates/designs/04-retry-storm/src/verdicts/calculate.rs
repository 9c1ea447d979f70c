//! Step `calculate`: four formulas, checked against published numbers, edge cases and the simulator.

use crate::FOLDER;
use crate::lab::system_with;
use crate::model::rules::{NeverRetry, RetryUpTo};
use crate::model::system::{Slowdown, System};
use crate::verdicts::trial::{Measured, pooled};
use design_kit::experiment::Experiment;
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use judge::{Percent, percent};
use models::overload;
use sim::{Time, secs};

/// Attempts that reach the bottom layer for one request when every attempt fails: `(layers, attempts per layer)`.
pub type AttemptsAtTheBottom = fn(u32, u32) -> f64;
/// Mean attempts per request: `(failure rate, maximum attempts)`.
pub type MeanAttempts = fn(Percent, u32) -> f64;
/// Seconds to drain a backlog: `(queued attempts, capacity in attempts/s, arrivals in attempts/s)`.
pub type DrainSeconds = fn(f64, f64, f64) -> f64;
/// The request rate below which a system recovers even if every attempt times out: `(capacity in attempts/s, attempts
/// per request)`.
pub type StableLoad = fn(f64, u32) -> f64;

/// The result of [`DrainSeconds`] for a backlog that never drains.
pub const NEVER: f64 = f64::INFINITY;

static LAYERS_ADD: Mistake = Mistake {
    key: "layers_add",
    assumes: "attempts add up across layers",
    instead: "every attempt by one layer makes the layer below start again, with all of its own attempts",
    ask: "if you draw two layers that make two attempts each, how many attempts reach the bottom?",
};

static RETRIES_ARE_ATTEMPTS: Mistake = Mistake {
    key: "retries_are_tries",
    assumes: "the number of attempts is the same as the number of retries",
    instead: "your formula confuses attempts with retries: four attempts are one first attempt and three retries",
    ask: "what does your formula return for a layer that makes one attempt and never retries?",
};

static ALL_ATTEMPTS_USED: Mistake = Mistake {
    key: "all_tries_used",
    assumes: "a request that fails once uses all its attempts",
    instead: "when errors are rare, most retries succeed, and no further attempts are sent",
    ask: "of the requests that need a second attempt, how many need a third?",
};

static ENDLESS_ATTEMPTS: Mistake = Mistake {
    key: "without_an_end",
    assumes: "a request is retried until it succeeds",
    instead: "your formula sums an infinite series, which has no finite value when every attempt fails",
    ask: "how many attempts are sent per request when every attempt fails?",
};

static NOBODY_ARRIVES: Mistake = Mistake {
    key: "nobody_arrives",
    assumes: "no new work arrives while the backlog drains",
    instead: "new arrivals use part of the capacity",
    ask: "by how much does the queue grow or shrink in one second?",
};

static RETRIES_ARE_FREE: Mistake = Mistake {
    key: "capacity_is_enough",
    assumes: "any load below capacity is safe",
    instead: "while every attempt is timing out, each request uses all its attempts",
    ask: "how many attempts per second reach the dependency while every attempt is timing out?",
};

/// Checks `tries_at_the_bottom` against two published cases and the edge cases.
#[track_caller]
pub fn tries_at_the_bottom(f: AttemptsAtTheBottom) -> Formula {
    let case = |description: &str, layers: u32, tries: u32| {
        let power = |base: u32| f64::from(base).powi(layers as i32);
        let mistakes = vec![
            (f64::from(layers * tries), &LAYERS_ADD),
            (f64::from(1 + layers * (tries - 1)), &LAYERS_ADD),
            (power(tries - 1), &RETRIES_ARE_ATTEMPTS),
            (power(tries + 1), &RETRIES_ARE_ATTEMPTS),
        ];
        Case {
            description: description.into(),
            actual: move || f(layers, tries),
            expected: power(tries),
            tolerance: 1e-6,
            mistakes,
        }
    };
    let ask = "with two layers that make two attempts each, how many attempts does the lower layer make in total?";
    Formula::new(FOLDER, " attempts", ask)
        .cases([
            case("2 layers with 3 attempts each", 2, 3),
            case("3 layers with 4 attempts each", 3, 4),
            case("5 layers with 3 attempts each", 5, 3),
            case("1 layer with 7 attempts", 1, 7),
            case("6 layers with 1 attempt each", 6, 1),
        ])
        .conclude(move || {
            let (system, attempts) = (System::default(), f(3, 4));
            format!(
                "If the two layers above the processes also made 4 attempts, your formula says that one request could \
             become {attempts:.0}, which is {:.0}× the dependency's capacity at the brief's load. So a retry policy \
             can't be approved without knowing what the other layers do.",
                attempts * system.rate / system.capacity()
            )
        })
}

/// Checks `mean_tries` against the edge cases and the simulator.
#[track_caller]
pub fn mean_tries(f: MeanAttempts) -> Formula {
    let case = |description: &str, failing: f64, max_attempts: u32| {
        let p = failing / 100.0;
        let expected = overload::expected_attempts(p, max_attempts - 1);
        let mistakes = vec![
            (1.0 + p * f64::from(max_attempts - 1), &ALL_ATTEMPTS_USED),
            (1.0 / (1.0 - p), &ENDLESS_ATTEMPTS),
            (overload::expected_attempts(p, max_attempts), &RETRIES_ARE_ATTEMPTS),
            (
                max_attempts
                    .checked_sub(2)
                    .map_or(0.0, |retries| overload::expected_attempts(p, retries)),
                &RETRIES_ARE_ATTEMPTS,
            ),
        ];
        Case {
            description: description.into(),
            actual: move || f(percent(failing), max_attempts),
            expected,
            tolerance: 0.001,
            mistakes,
        }
    };
    let failing = system_with("stall_lasts=0 failing=30", (5, 30));
    let measured = pooled(&failing, Measured::INITIAL_RUNS, &|| {
        Box::new(RetryUpTo::without_backoff(3))
    });
    let measured = measured.attempts_per_request(secs(5), secs(30));
    let ask = "with at most two attempts and a 50% failure rate, how many attempts does the average request make, \
               including requests that never succeed?";
    Formula::new(FOLDER, " attempts", ask)
        .cases([
            // These two cases distinguish an infinite series from the other mistakes.
            case("every attempt fails, up to 4 attempts", 100.0, 4),
            case("30% of attempts fail, up to 4 attempts", 30.0, 4),
            case("20% of attempts fail, up to 3 attempts", 20.0, 3),
            case("no attempts fail, up to 5 attempts", 0.0, 5),
            case("30% of attempts fail, only 1 attempt", 30.0, 1),
        ])
        .case(Case {
            description: "30% of attempts fail, up to 3 attempts, compared with the simulator".into(),
            actual: move || f(percent(30), 3),
            expected: measured,
            tolerance: 0.02 * measured,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let system = System::default();
            let [rare, common] = [2, 50].map(|failing| system.rate * f(percent(failing), 4));
            format!(
                "With the proposed 4 attempts, your formula gives {rare:.0} attempts/s when 2% fail and {common:.0} \
                 when half fail, against a capacity of {:.0}. So a load test on a healthy day says little about \
                 what this policy costs.",
                system.capacity()
            )
        })
}

/// Checks `drain_seconds` against simple cases and the simulator.
#[track_caller]
pub fn drain_seconds(f: DrainSeconds) -> Formula {
    let case = |description: &str, backlog: f64, capacity: f64, arriving: f64| {
        let expected = overload::drain_time(backlog, capacity, arriving, 1.0).unwrap_or(NEVER);
        let tolerance = if expected < NEVER {
            0.001 * expected + 1e-9
        } else {
            0.001
        };
        let mistakes = vec![(backlog / capacity, &NOBODY_ARRIVES)];
        Case {
            description: description.into(),
            actual: move || f(backlog, capacity, arriving),
            expected,
            tolerance,
            mistakes,
        }
    };
    // Simulate the stall with no retries. The success rate recovers shortly before the backlog has fully drained.
    let system = system_with("", (10, 100));
    let totals = pooled(&system, Measured::INITIAL_RUNS, &|| Box::new(NeverRetry));
    let recovery = totals
        .recovery_time(secs(20), system.end)
        .unwrap_or(Time::MAX)
        .as_secs();
    let (backlog, capacity, rate) = (
        system.rate * Slowdown::STALL.lasting.as_secs(),
        system.capacity(),
        system.rate,
    );
    let ask = "in this case, how much does the backlog shrink in one second, and does it ever drain at that rate?";
    Formula::new(FOLDER, " s", ask)
        .cases([
            case("backlog 600, capacity 300/s, arrivals 180/s", 600.0, 300.0, 180.0),
            case("backlog 600, capacity 300/s, no arrivals", 600.0, 300.0, 0.0),
            case("backlog 600, capacity 300/s, arrivals 300/s", 600.0, 300.0, 300.0),
            case("backlog 600, capacity 300/s, arrivals 560/s", 600.0, 300.0, 560.0),
            case("no backlog, capacity 300/s, arrivals 200/s", 0.0, 300.0, 200.0),
        ])
        .case(Case {
            description: "the backlog from the brief's stall, with no retries, compared with the simulator".into(),
            actual: move || f(backlog, capacity, rate),
            expected: recovery,
            tolerance: 0.25 * recovery,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let [now, later] = [rate, 1.2 * rate].map(|rate| f(30.0 * rate, capacity, rate) / 60.0);
            format!(
                "With no retries, your formula says that the backlog from a 30 s stall takes {now:.0} minutes to \
                 drain today, and {later:.0} minutes once traffic has grown by 20%. So the dependency needs more \
                 capacity well before it is fully utilised."
            )
        })
}

/// Checks `stable_load` against the published threshold and the simulator.
#[track_caller]
pub fn stable_load(f: StableLoad) -> Formula {
    let case = |description: &str, capacity: f64, tries: u32| {
        let per = |n: u32| capacity / f64::from(n);
        let mistakes = vec![
            (capacity, &RETRIES_ARE_FREE),
            (per(tries + 1), &RETRIES_ARE_ATTEMPTS),
            // With one attempt, this mistake divides by zero unless the formula guards against it.
            (per(tries - 1), &RETRIES_ARE_ATTEMPTS),
            (per((tries - 1).max(1)), &RETRIES_ARE_ATTEMPTS),
        ];
        Case {
            description: description.into(),
            actual: move || f(capacity, tries),
            expected: per(tries),
            tolerance: 1e-6 * capacity,
            mistakes,
        }
    };
    // In simulation, the system must recover from a stall at 10% below the formula's load, but not at 10% above it.
    let recovers = |load: f64| {
        let system = System { rate: load, ..system_with("stall_lasts=3", (10, 60)) };
        let totals = pooled(&system, Measured::INITIAL_RUNS, &|| {
            Box::new(RetryUpTo::without_backoff(4))
        });
        f64::from(totals.success_rate(secs(55), secs(60)) > 0.5)
    };
    let ask = "with no retries, what is the highest load that the dependency can sustain?";
    Formula::new(FOLDER, " requests/s", ask)
        .cases([
            case("capacity 300 attempts/s, 2 attempts per request", 300.0, 2),
            case("capacity 900 attempts/s, 3 attempts per request", 900.0, 3),
            case("capacity 500 attempts/s, 1 attempt per request", 500.0, 1),
        ])
        .case(Case {
            description: "4 attempts per request, simulated at 10% below your load (1 if it recovers, 0 if not)".into(),
            actual: move || recovers(0.9 * f(500.0, 4)),
            expected: 1.0,
            tolerance: 0.1,
            mistakes: Vec::new(),
        })
        .case(Case {
            description: "4 attempts per request, simulated at 10% above your load (1 if it recovers, 0 if not)".into(),
            actual: move || recovers(1.1 * f(500.0, 4)),
            expected: 0.0,
            tolerance: 0.1,
            mistakes: Vec::new(),
        })
        .conclude(move || {
            let system = System::default();
            let safe = f(system.capacity(), 4);
            format!(
                "Your formula says that the proposed 4 attempts are safe only below {safe:.0} requests/s, and the \
                 brief has {:.0}. To approve that policy as it is, you would need more than {:.0} workers instead \
                 of {}.",
                system.rate,
                system.workers as f64 * system.rate / safe,
                system.workers
            )
        })
}
