//! Shorter bakes pass, but the scorecard shows what they cost.

use designs::data_rollout::{Answer, Next, Observation, Policy, hours, operate};
use judge::score::{Score, Standing};

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the answer belongs to another crate")]
#[path = "../../../../../solutions/15-data-rollout/styles/step3_operate/bakes_only_the_canary.rs"]
mod bakes_only_the_canary;

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the answer belongs to another crate")]
#[path = "../../../../../solutions/15-data-rollout/styles/step3_operate/long_first_stage.rs"]
mod long_first_stage;

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the answer belongs to another crate")]
#[path = "../../../../../solutions/15-data-rollout/src/step3_operate.rs"]
mod reference;

fn later_stage_harm(answer: fn() -> Answer) -> Score {
    let trial = operate::regional_fault().run(answer);
    let report = trial.measure_later_stage_harm().report();
    assert!(report.passed, "{report}");
    Score::of(&report.test, &report.objectives[0])
}

#[test]
fn the_shorter_the_later_bakes_the_worse_the_score() {
    let [none, half_an_hour, four_hours] = [
        bakes_only_the_canary::answer,
        long_first_stage::answer,
        reference::answer,
    ]
    .map(later_stage_harm);
    assert_eq!(none.standing(&half_an_hour), Standing::Worse);
    assert_eq!(half_an_hour.standing(&four_hours), Standing::Worse);
    // The limit on the same fault's harm when it shows in the canary.
    assert!(four_hours.value < 0.5, "{four_hours:?}");
}

/// The reference, but it leaves the first stage before the leak appears.
struct ShortCanary(Answer);

impl Policy for ShortCanary {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.stage == 1 && seen.in_stage >= hours(2) {
            return Next::Advance;
        }
        self.0.next(seen)
    }
}

#[test]
fn a_leak_that_outlasts_the_first_bake_reaches_the_second_stage() {
    let reach = |answer: fn() -> Answer| {
        let report = operate::slow_leak().run(answer).measure_reach().report();
        report.objectives[0].value_text.clone()
    };
    assert_eq!(reach(reference::answer), "1%");
    assert_eq!(reach(|| Box::new(ShortCanary(reference::answer()))), "10%");
}
