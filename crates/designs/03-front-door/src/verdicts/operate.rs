//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

use crate::model::policy::Answer;
use crate::verdicts::invariants::{first_violation, shared_fault};
use design_kit::invariants::Invariants;

pub use crate::verdicts::scenarios::{
    Scenario, all_share_a_fault, claim, eight_are_slow, fault_spreads, half_of_them_fail, nine_fail, one_fails_fast,
    one_hangs, one_slows_down, rolling_restart, steady_state, three_fail,
};

/// Made-up faults that recur, or last up to a day. Each one ends.
pub fn day_long_faults() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "with made-up faults", first_violation)
}

/// Made-up faults in which every server has the same error rate, from 5% to 90%.
pub fn shared_error_rates() -> Invariants<Answer> {
    Invariants::new(
        crate::FOLDER,
        "with made-up shared faults",
        shared_fault::first_violation,
    )
}
