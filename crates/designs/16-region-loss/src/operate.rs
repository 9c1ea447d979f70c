//! Step `operate`: the scenarios that test a learner's answer, and the claim that goes with it.

pub use crate::claims::claim_of;
#[doc(hidden)]
pub use crate::claims::{Claim, Expect, Limit, Quantity};
pub use crate::scenarios::{
    Scenario, with_growing_traffic, with_high_headroom, with_low_headroom, with_very_cold_caches, without_machines,
};
#[doc(hidden)]
pub use crate::scenarios::{
    with_growing_traffic as as_the_evening_comes, with_high_headroom as with_much_room,
    with_low_headroom as with_little_room,
};
