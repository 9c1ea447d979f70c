//! Adapts `design_kit` for the designs that have not moved to their own crates yet.

pub use design_kit::playback::*;
pub(crate) use design_kit::playback::{Playable as Watched, Segment as Stretch};
