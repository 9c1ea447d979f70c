//! The simulated system against closed forms, and what a reader is told.

mod designs;
mod examples;
mod formulas;
mod page;
mod reading;
mod verdicts;

use crate::day::Day;
use crate::{Effort, System};

/// A description with one promise and one load; the first line of `parts` is its fourth.
fn text(promise: &str, per_s: f64, parts: &str) -> String {
    format!("promise = \"{promise}\"\n[load]\nrequests = \"{per_s} per second\"\n{parts}")
}

fn system(promise: &str, per_s: f64, parts: &str) -> System {
    crate::read(&text(promise, per_s, parts)).unwrap()
}

fn effort(system: &System) -> Effort {
    Effort::of(system, 1).times(0.25)
}

fn day(system: &System) -> Day {
    Day::of(system, effort(system))
}

#[track_caller]
fn near(value: f64, expected: f64, within: f64) {
    assert!((value / expected - 1.0).abs() <= within, "{value}, and not {expected}");
}
