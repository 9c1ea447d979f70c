//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

pub use crate::verdicts::scenarios::{
    Scenario, bad_change_on_a_noisy_day, claim, crash_loop, dormant_rows, good_change, good_change_on_a_noisy_day,
    made_up_rollouts, made_up_spikes, regional_fault, slow_leak,
};
