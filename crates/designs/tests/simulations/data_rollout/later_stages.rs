//! Shorter bakes in the later stages pass, but the scorecard shows what they cost.

use designs::data_rollout::{Answer, operate};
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
