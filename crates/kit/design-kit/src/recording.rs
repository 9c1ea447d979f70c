//! How a design records a run of its lab for a live figure. `docs/live-figures.md` is the guide.

pub use design_schema::recording::{Attempt, Format, Gauge, Grid, Limit, Look, Queue, Recording, changes};
pub use design_schema::samples::Samples;

use crate::lab::KnobValues;

/// Records one of the lab's sides with [`crate::lab::SEED`], up to a time in the recording's own unit.
///
/// It fails if the drawing could not show these settings truthfully.
pub type Recorder = fn(knobs: &KnobValues, until: f64) -> Result<Recording, String>;

/// Like a [`Recorder`], for a figure that draws the system.
pub type Sampler = fn(knobs: &KnobValues, until: f64) -> Result<Samples, String>;
