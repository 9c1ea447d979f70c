//! The operate step's feedback says only what the runs show.

use super::scaled_down;
use crate::reports::{assert_opens_with, blames_the_fault};
use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::{Action, Observation, Policy, at_most, ms, operate, percent};

/// Hedges at 20 ms, until it has used this many hedges.
struct Allowance(u32);

impl Policy for Allowance {
    fn decide(&mut self, seen: &Observation) -> Action {
        if self.0 == 0 {
            Action::Wait
        } else if seen.waited < ms(20) {
            Action::AskAgain(ms(20))
        } else {
            self.0 -= 1;
            Action::Hedge
        }
    }
}

#[test]
fn a_storm_is_blamed_only_for_latency_that_began_with_it() {
    let report = |answer| {
        scaled_down(operate::after_the_storm())
            .run(answer)
            .p99_latency(at_most(ms(90)))
            .report()
    };
    let never = report(|| Box::new(Allowance(0)));
    assert!(!blames_the_fault(&never));
    assert_opens_with(&never, "hedged no requests");
    let exhausted = report(|| Box::new(Allowance(1_250)));
    assert!(blames_the_fault(&exhausted));
    assert_opens_with(&exhausted, "stopped hedging");
}

#[test]
fn a_spent_budget_is_blamed_only_if_it_is_small_or_spent_early() {
    let report = |answer| {
        scaled_down(operate::steady_state())
            .run(answer)
            .p99_latency(at_most(ms(20)))
            .report()
    };
    let early = report(|| Box::new(HedgeAfter { after: ms(10), budget: percent(5) }));
    assert_opens_with(&early, "spent its hedge budget on requests that weren't late yet");
    let small = report(|| Box::new(HedgeAfter { after: ms(20), budget: percent(3) }));
    assert_opens_with(&small, "used nearly all of a small hedge budget");
    let sound = report(|| Box::new(HedgeAfter { after: ms(20), budget: percent(5) }));
    assert!(!sound.passed && !sound.observed.contains("budget"), "{sound}");
}
