//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

pub use crate::claims::claim_of;
#[doc(hidden)]
pub use crate::claims::{Claim, Expect, Limit, Quantity};
pub use crate::scenarios::{
    Scenario, all_share_a_fault, eight_are_slow, half_of_them_fail, one_fails_fast, one_hangs, rolling_restart,
    steady_state,
};
#[doc(hidden)]
pub use crate::scenarios::{
    one_hangs as one_is_silent, rolling_restart as one_after_the_other, steady_state as an_ordinary_day,
};
