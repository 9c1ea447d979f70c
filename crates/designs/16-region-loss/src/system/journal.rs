//! What the regions record for the example of a failure. The rest of it comes from the run's measurements.

use crate::policy::{Observation, Order};

/// One call to the policy. The order has not been clamped.
#[derive(Clone, Copy, Debug)]
pub struct Decision {
    /// What the policy saw.
    pub seen: Observation,
    /// What it returned.
    pub order: Order,
}
