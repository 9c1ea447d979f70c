//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

use crate::invariants::first_violation;
use crate::policy::Answer;
use design_kit::invariants::Invariants;

pub use crate::scenarios::{
    Scenario, all_share_a_fault, claim, eight_are_slow, fault_spreads, half_of_them_fail, nine_fail, one_fails_fast,
    one_hangs, one_slows_down, rolling_restart, steady_state, three_fail,
};

/// Three servers have made-up faults that last a day, and then recover.
pub fn day_long_faults() -> Invariants<Answer> {
    Invariants::new(crate::FOLDER, "with made-up faults that last a day", first_violation)
}
