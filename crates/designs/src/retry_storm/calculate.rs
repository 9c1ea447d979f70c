//! Step `calculate`: four formulas, checked against published numbers, edge cases and the simulator.

use super::FOLDER;
use super::lab::shown;
use super::rules::{NeverRetry, RetryUpTo};
use super::system::{System, Trouble};
use super::trial::{Measured, pooled};
use crate::formulas::{Case, cases, mistakes};
use crate::judged::Runs;
use judge::formula::Formula;
use judge::{Percent, percent};
use models::overload;
use sim::{Time, secs};

/// Attempts that reach the bottom layer for one request when every attempt fails: `(layers, attempts per layer)`.
pub type TriesAtTheBottom = fn(u32, u32) -> f64;
/// Mean attempts per request: `(failure rate, maximum attempts)`.
pub type MeanTries = fn(Percent, u32) -> f64;
/// Seconds to drain a backlog: `(queued attempts, capacity in attempts/s, arrivals in attempts/s)`.
pub type DrainSeconds = fn(f64, f64, f64) -> f64;
/// The request rate below which a system recovers even if every attempt times out: `(capacity in attempts/s, attempts
/// per request)`.
pub type StableLoad = fn(f64, u32) -> f64;

/// The result of [`DrainSeconds`] for a backlog that never drains.
pub const NEVER: f64 = f64::INFINITY;

mistakes! {
    LAYERS_ADD layers_add;
    assumes "attempts add up across layers";
    instead "every attempt by one layer makes the layer below start again, with all of its own attempts";
    ask "if you draw two layers that make two attempts each, how many attempts reach the bottom?";

    RETRIES_ARE_TRIES retries_are_tries;
    assumes "the number of attempts is the same as the number of retries";
    instead "your formula confuses attempts with retries: four attempts are one first attempt and three retries";
    ask "what does your formula return for a layer that makes one attempt and never retries?";

    ALL_TRIES_USED all_tries_used;
    assumes "a request that fails once uses all its attempts";
    instead "when errors are rare, most retries succeed, and no further attempts are sent";
    ask "of the requests that need a second attempt, how many need a third?";

    ENDLESS_TRIES without_an_end;
    assumes "a request is retried until it succeeds";
    instead "your formula sums an infinite series, which has no finite value when every attempt fails";
    ask "how many attempts are sent per request when every attempt fails?";

    NOBODY_ARRIVES nobody_arrives;
    assumes "no new work arrives while the backlog drains";
    instead "new arrivals use part of the capacity";
    ask "by how much does the queue grow or shrink in one second?";

    RETRIES_ARE_FREE capacity_is_enough;
    assumes "any load below capacity is safe";
    instead "while every attempt is timing out, each request uses all its attempts";
    ask "how many attempts per second reach the dependency while every attempt is timing out?";
}

/// Checks `tries_at_the_bottom` against two published cases and the edge cases.
#[track_caller]
pub fn tries_at_the_bottom(f: TriesAtTheBottom) -> Formula {
    let case = |layers: u32, tries: u32| {
        let power = |base: u32| f64::from(base).powi(layers as i32);
        let wrong = [
            (f64::from(layers * tries), &LAYERS_ADD),
            (f64::from(1 + layers * (tries - 1)), &LAYERS_ADD),
            (power(tries - 1), &RETRIES_ARE_TRIES),
            (power(tries + 1), &RETRIES_ARE_TRIES),
        ];
        Case { gives: move || f(layers, tries), should: power(tries), within: 1e-6, wrong }
    };
    cases! {
        case, " attempts", "with two layers that make two attempts each, how many attempts does the lower layer make in total?";
        "2 layers with 3 attempts each": 2, 3;
        "3 layers with 4 attempts each": 3, 4;
        "5 layers with 3 attempts each": 5, 3;
        "1 layer with 7 attempts": 1, 7;
        "6 layers with 1 attempt each": 6, 1;
    }
}

/// Checks `mean_tries` against the edge cases and the simulator.
#[track_caller]
pub fn mean_tries(f: MeanTries) -> Formula {
    let case = |failing: f64, most: u32| {
        let p = failing / 100.0;
        let should = overload::expected_attempts(p, most - 1);
        let wrong = [
            (1.0 + p * f64::from(most - 1), &ALL_TRIES_USED),
            (1.0 / (1.0 - p), &ENDLESS_TRIES),
            (overload::expected_attempts(p, most), &RETRIES_ARE_TRIES),
            (
                most.checked_sub(2)
                    .map_or(0.0, |retries| overload::expected_attempts(p, retries)),
                &RETRIES_ARE_TRIES,
            ),
        ];
        Case { gives: move || f(percent(failing), most), should, within: 0.001, wrong }
    };
    let failing = shown("stall_lasts=0 failing=30", (5, 30));
    let measured = pooled(&failing, Measured::POOL, &|| Box::new(RetryUpTo::at_once(3)));
    let measured = measured.tries_per_request(secs(5), secs(30));
    cases! {
        case, " attempts", "with at most two attempts and a 50% failure rate, how many attempts does the average request make, including requests that never succeed?";
        // With these two, only a sum without an end gives what it gives.
        "every attempt fails, up to 4 attempts": 100.0, 4;
        "30% of attempts fail, up to 4 attempts": 30.0, 4;
        "20% of attempts fail, up to 3 attempts": 20.0, 3;
        "no attempts fail, up to 5 attempts": 0.0, 5;
        "30% of attempts fail, only 1 attempt": 30.0, 1;
        also "30% of attempts fail, up to 3 attempts, compared with the simulator":
            f(percent(30), 3), measured, 0.02 * measured;
    }
}

/// Checks `drain_seconds` against simple cases and the simulator.
#[track_caller]
pub fn drain_seconds(f: DrainSeconds) -> Formula {
    let case = |backlog: f64, capacity: f64, arriving: f64| {
        let should = overload::drain_time(backlog, capacity, arriving, 1.0).unwrap_or(NEVER);
        let within = if should < NEVER { 0.001 * should + 1e-9 } else { 0.001 };
        let wrong = [(backlog / capacity, &NOBODY_ARRIVES)];
        Case { gives: move || f(backlog, capacity, arriving), should, within, wrong }
    };
    // The simulator: the stall without retries. Users are served again a little before the last of the backlog is gone.
    let system = shown("", (10, 100));
    let t = pooled(&system, Measured::POOL, &|| Box::new(NeverRetry));
    let well = t.well_after(secs(20), system.end).unwrap_or(Time::MAX).as_secs();
    let (backlog, capacity, rate) = (
        system.rate * Trouble::STALL.lasting.as_secs(),
        system.capacity(),
        system.rate,
    );
    cases! {
        case, " s", "in this case, how much does the backlog shrink in one second, and does it ever drain at that rate?";
        "backlog 600, capacity 300/s, arrivals 180/s": 600.0, 300.0, 180.0;
        "backlog 600, capacity 300/s, no arrivals": 600.0, 300.0, 0.0;
        "backlog 600, capacity 300/s, arrivals 300/s": 600.0, 300.0, 300.0;
        "backlog 600, capacity 300/s, arrivals 560/s": 600.0, 300.0, 560.0;
        "no backlog, capacity 300/s, arrivals 200/s": 0.0, 300.0, 200.0;
        also "the backlog from the brief's stall, with no retries, compared with the simulator":
            f(backlog, capacity, rate), well, 0.25 * well;
    }
}

/// Checks `stable_load` against the published threshold and the simulator.
#[track_caller]
pub fn stable_load(f: StableLoad) -> Formula {
    let case = |capacity: f64, tries: u32| {
        let per = |n: u32| capacity / f64::from(n);
        let wrong = [
            (capacity, &RETRIES_ARE_FREE),
            (per(tries + 1), &RETRIES_ARE_TRIES),
            // Without a retry it divides by 0, unless somebody has seen to that.
            (per(tries - 1), &RETRIES_ARE_TRIES),
            (per((tries - 1).max(1)), &RETRIES_ARE_TRIES),
        ];
        Case { gives: move || f(capacity, tries), should: per(tries), within: 1e-6 * capacity, wrong }
    };
    // The simulator: a tenth below the formula's load the system comes back from a stall, a tenth above it does not.
    let comes_back = |load: f64| {
        let system = System { rate: load, ..shown("stall_lasts=3", (10, 60)) };
        let t = pooled(&system, Measured::POOL, &|| Box::new(RetryUpTo::at_once(4)));
        f64::from(t.success(secs(55), secs(60)) > 0.5)
    };
    cases! {
        case, " requests/s", "with no retries, what is the highest load that the dependency can sustain?";
        "capacity 300 attempts/s, 2 attempts per request": 300.0, 2;
        "capacity 900 attempts/s, 3 attempts per request": 900.0, 3;
        "capacity 500 attempts/s, 1 attempt per request": 500.0, 1;
        also "4 attempts per request, simulated at 10% below your load (1 if it recovers, 0 if not)":
            comes_back(0.9 * f(500.0, 4)), 1.0, 0.1;
        also "4 attempts per request, simulated at 10% above your load (1 if it recovers, 0 if not)":
            comes_back(1.1 * f(500.0, 4)), 0.0, 0.1;
    }
}
