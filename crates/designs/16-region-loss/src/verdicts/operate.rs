//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

use crate::FOLDER;
use crate::model::policy::Answer;
use crate::verdicts::invariants;
use crate::verdicts::scenarios::with_two_regions;
use crate::verdicts::trial::USERS_RESTORED;
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

pub use crate::verdicts::scenarios::{
    Scenario, with_a_surge_and_very_cold_caches, with_a_traffic_surge, with_any_headroom, with_growing_traffic,
    with_growth_after_the_move, with_growth_and_new_machines, with_growth_from_low_headroom, with_high_headroom,
    with_high_headroom_and_very_cold_caches, with_low_headroom, with_low_headroom_and_no_machines,
    with_very_cold_caches, without_machines,
};

/// Generated combinations of utilisation, cold caches, extra traffic and machines that do or don't arrive.
pub fn with_any_conditions() -> Invariants<Answer> {
    Invariants::new(
        FOLDER,
        "when the task's conditions combine",
        invariants::first_violation,
    )
}

/// Measures the claim: how many of the lost region's users a single surviving region ends up serving.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    with_two_regions().run(answer).measure(&USERS_RESTORED)
}
