//! Samples a lab's run, as a figure that draws the system does.

use crate::grids::pairs;
use design_kit::lab::{KnobValues, Lab, read_knobs};
use design_kit::recording::{Sampler, Samples};

/// The samples, or the sampler's reason for refusing. An invalid setting panics, so it can't pass for a refusal.
#[track_caller]
pub(crate) fn sampled(lab: &dyn Lab, sample: Sampler, settings: &str, until: f64) -> Result<Samples, String> {
    let values = read_knobs(lab, pairs(settings)).unwrap();
    sample(&KnobValues::snapped(lab.knobs(), &values), until)
}

/// Some quantities' values at a time.
#[track_caller]
pub(crate) fn values_at<const N: usize>(samples: &Samples, time: f64, names: [&str; N]) -> [f64; N] {
    names.map(|name| {
        samples
            .value_at(name, time)
            .unwrap_or_else(|| panic!("no {name} at {time}"))
    })
}

/// The names of the events, in order.
pub(crate) fn story(samples: &Samples) -> Vec<&str> {
    samples.events.iter().map(|(_, name)| name.as_str()).collect()
}
