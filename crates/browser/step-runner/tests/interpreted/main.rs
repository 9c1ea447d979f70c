//! Tests the judging of source text through the interpreter.

mod advice;
mod bindings;
mod differential;
mod editors;
mod examples;
mod faults;
mod mutations;
mod protocol;
mod stored;

use judge::Verdict;
use step_runner::{Outcome, Step};

/// Finds a step by its design's number and its kind: `02/operate`.
fn step(name: &str) -> &'static Step {
    let (number, kind) = name.split_once('/').unwrap();
    step_runner::steps()
        .find(|step| step.design.starts_with(number) && step.step.ends_with(kind))
        .unwrap()
}

/// Runs a step's first test.
fn first_outcome(name: &str, source: &str) -> Outcome {
    let step = step(name);
    step.check(source).unwrap().run(step.tests[0].name).unwrap()
}

fn verdict(outcome: &Outcome) -> Verdict {
    serde_json::from_str(&outcome.verdict).unwrap()
}
