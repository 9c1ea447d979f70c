//! Builds the animation of any design's run from the engine's trace: messages in flight and each component's occupancy.

mod recording;
mod tracker;

use sim::Time;

pub use design_schema::playback::{Component, Delivery, Health, Length, Occupancy, Segment};
pub(crate) use recording::capture;
pub use recording::{MAX_ITEMS, record_if_capturing, record_to_end};
pub(crate) use tracker::Tracker;

/// A run that can be stepped and animated, whatever its node type. [`crate::Simulation`] implements it.
pub trait Playable {
    /// Processes up to `events` events. Returns false once the run has finished.
    fn advance(&mut self, events: u64) -> bool;

    /// Runs until `until` and returns what happened since `from`. A run can't rewind, so the past is left out.
    fn segment(&mut self, from: Time, until: Time) -> Segment;

    /// How far the run has got, and when its first fault begins.
    fn length(&self) -> Length;
}
