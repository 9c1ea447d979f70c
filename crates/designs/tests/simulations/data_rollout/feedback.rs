//! The operate step's feedback says only what the runs show.

use super::scaled_down;
use crate::reports::with_example;
use designs::data_rollout::{Next, Observation, Policy, at_most, hours, operate};

struct AlwaysHolds;

impl Policy for AlwaysHolds {
    fn next(&mut self, _: &Observation) -> Next {
        Next::Hold
    }
}

#[test]
fn the_explanation_describes_the_examples_run() {
    let trial = scaled_down(operate::bad_change_on_a_noisy_day()).run(|| Box::new(AlwaysHolds));
    let report = with_example(|| trial.harm(at_most(0.01)).assert_passes());
    let example = report.example.as_ref().unwrap();
    let prefix = format!("with seed {}, ", example.seed);
    let details = report.instead.lines().find(|line| line.starts_with(&prefix)).unwrap();
    let (_, harm) = details.split_once(" caused ").unwrap();
    assert!(example.events.last().unwrap().text.contains(harm), "{report}");
}

#[test]
fn rollouts_that_never_complete_are_counted() {
    let trial = scaled_down(operate::good_change()).run(|| Box::new(AlwaysHolds));
    let report = trial.rollout_time(at_most(hours(24))).report();
    let count = format!("all {} runs ended with the rollout incomplete", report.runs);
    assert!(report.observed.contains(&count), "{report}");
}
