//! Step `calculate`: four formulas, held against published numbers, properties and the simulator.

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

/// Tries that reach the lowest layer for one request, when every try fails: `(layers, tries of each layer)`.
pub type TriesAtTheBottom = fn(u32, u32) -> f64;
/// Mean tries of a request: `(share of tries that fail, most tries)`.
pub type MeanTries = fn(Percent, u32) -> f64;
/// Seconds until a backlog is gone: `(tries that wait, capacity in tries/s, tries/s that still arrive)`.
pub type DrainSeconds = fn(f64, f64, f64) -> f64;
/// Requests a second below which a system comes back although all time out: `(capacity in tries/s, tries a request)`.
pub type StableLoad = fn(f64, u32) -> f64;

/// What [`DrainSeconds`] gives for a backlog that never goes.
pub const NEVER: f64 = f64::INFINITY;

mistakes! {
    LAYERS_ADD layers_add;
    assumes "the tries of several layers add up";
    instead "each try of a layer makes the layer below start all over, with all of its tries";
    ask "with two layers of two tries each, which tries does the lower one see? draw them";

    RETRIES_ARE_TRIES retries_are_tries;
    assumes "the number of tries is the number of retries";
    instead "tries and retries were mixed up: of four tries one is the first, and three are retries";
    ask "a layer that tries once and retries never: what does your formula give for it?";

    ALL_TRIES_USED all_tries_used;
    assumes "a request that fails once uses all of its tries";
    instead "most retries succeed while errors are rare, and then nothing more is sent";
    ask "of the requests that are tried twice, how many are tried a third time?";

    ENDLESS_TRIES without_an_end;
    assumes "a request is tried until it succeeds";
    instead "the sum was taken without an end: with every try failing it has none";
    ask "what is sent for each request when every try fails?";

    NOBODY_ARRIVES nobody_arrives;
    assumes "the world stops while the backlog is worked off";
    instead "what still arrives takes its part of the capacity";
    ask "how many tries more, or less, wait one second later?";

    RETRIES_ARE_FREE capacity_is_enough;
    assumes "a load below the capacity is safe";
    instead "while all tries time out, each request brings all of its tries";
    ask "what arrives at the dependency, in tries a second, while nothing is answered in time?";
}

/// `tries_at_the_bottom`, against the two published cases and its limits.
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
        case, " tries", "with two layers of two tries each, how many tries does the lower one make in all?";
        "2 layers of 3 tries": 2, 3;
        "3 layers of 4 tries": 3, 4;
        "5 layers of 3 tries": 5, 3;
        "1 layer of 7 tries": 1, 7;
        "6 layers of 1 try": 6, 1;
    }
}

/// `mean_tries`, against its limits and the simulator.
#[track_caller]
pub fn mean_tries(f: MeanTries) -> Formula {
    let case = |failing: f64, most: u32| {
        let p = failing / 100.0;
        let should = overload::expected_tries(p, most - 1);
        let wrong = [
            (1.0 + p * f64::from(most - 1), &ALL_TRIES_USED),
            (1.0 / (1.0 - p), &ENDLESS_TRIES),
            (overload::expected_tries(p, most), &RETRIES_ARE_TRIES),
            (
                most.checked_sub(2)
                    .map_or(0.0, |retries| overload::expected_tries(p, retries)),
                &RETRIES_ARE_TRIES,
            ),
        ];
        Case { gives: move || f(percent(failing), most), should, within: 0.001, wrong }
    };
    let failing = shown("stall_lasts=0 failing=30", (5, 30));
    let measured = pooled(&failing, Measured::POOL, &|| Box::new(RetryUpTo::at_once(3)));
    let measured = measured.tries_per_request(secs(5), secs(30));
    cases! {
        case, " tries", "two tries at most, and each second one fails: how many are sent for each request, with those that are given up?";
        // With these two, only a sum without an end gives what it gives.
        "every try fails, 4 tries at most": 100.0, 4;
        "30 % of the tries fail, 4 tries at most": 30.0, 4;
        "20 % of the tries fail, 3 tries at most": 20.0, 3;
        "no try fails, 5 tries at most": 0.0, 5;
        "30 % of the tries fail, 1 try": 30.0, 1;
        also "30 % of the tries fail, 3 tries at most, against the simulator":
            f(percent(30), 3), measured, 0.02 * measured;
    }
}

/// `drain_seconds`, against arithmetic and the simulator.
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
        case, " s", "in this case, how much smaller is the backlog after one second, and is it ever gone at that rate?";
        "600 wait, 300/s can be finished, 180/s arrive": 600.0, 300.0, 180.0;
        "600 wait, 300/s can be finished, nothing arrives": 600.0, 300.0, 0.0;
        "600 wait, 300/s can be finished, 300/s arrive": 600.0, 300.0, 300.0;
        "600 wait, 300/s can be finished, 560/s arrive": 600.0, 300.0, 560.0;
        "nothing waits, 300/s can be finished, 200/s arrive": 0.0, 300.0, 200.0;
        also "the backlog of the brief's stall, nobody retries, against the simulator":
            f(backlog, capacity, rate), well, 0.25 * well;
    }
}

/// `stable_load`, against the published threshold and the simulator.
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
        case, " requests/s", "without retries, which load can the dependency just bear?";
        "300 tries/s can be finished, 2 tries a request": 300.0, 2;
        "900 tries/s can be finished, 3 tries a request": 900.0, 3;
        "500 tries/s can be finished, 1 try a request": 500.0, 1;
        also "4 tries a request, a tenth below your load, simulated: it comes back (1) or not (0)":
            comes_back(0.9 * f(500.0, 4)), 1.0, 0.1;
        also "4 tries a request, a tenth above your load, simulated: it comes back (1) or not (0)":
            comes_back(1.1 * f(500.0, 4)), 0.0, 0.1;
    }
}
