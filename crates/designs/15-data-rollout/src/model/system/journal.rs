//! What the fleet records for the example of a failure. The rest of it comes from the run's measurements.

use super::Minute;
use crate::model::policy::{Next, Observation};
use sim::Time;
use std::ops::Range;

/// One event in a recorded run.
#[derive(Clone, Debug)]
pub enum Entry {
    /// A call to the policy.
    Checked(Observation, Next),
    /// The end of the run, with its timeline and its unrelated error spikes.
    Ended {
        /// The timeline.
        minutes: Vec<Minute>,
        /// When each spike began and ended.
        spikes: Vec<Range<Time>>,
    },
}
