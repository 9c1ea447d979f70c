//! What the regions record for the example of a failure and for the essay's figure.

use crate::model::policy::{Observation, Order};

/// One call to the policy. The order has not been clamped.
#[derive(Clone, Copy, Debug)]
pub struct Decision {
    /// What the policy saw.
    pub seen: Observation,
    /// What it returned.
    pub order: Order,
}

/// One second in the surviving regions. Shares are fractions of 1.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Second {
    /// Relative to the usual traffic.
    pub(crate) traffic: f64,
    /// The share of the lost region's users who have been moved, and the share whose caches are also warm.
    pub(crate) moved: f64,
    pub(crate) warm: f64,
    /// New machines that are running, as a share of the original fleet.
    pub(crate) machines: f64,
    /// In seconds of work, as this second's requests find it.
    pub(crate) queue: f64,
    /// With retries.
    pub(crate) utilisation: f64,
    /// The share of requests that succeed.
    pub(crate) served: f64,
}
