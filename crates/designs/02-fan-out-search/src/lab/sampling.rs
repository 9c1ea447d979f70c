//! Samples the lab's hedging side for the essay's system figures. A budget of 0 stands for no hedging.

mod query;
mod storm;

use crate::lab::{self, knobs};
use design_kit::lab::KnobValues;
use design_kit::recording::Samples;

/// With a storm, samples the whole cell for `until` seconds. Otherwise, samples one slow query for `until`
/// milliseconds.
///
/// # Errors
/// Fails if the samples would outlast the storm or the query's deadline, or if they have no quantity for what happens.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    if values.get(&knobs::MACHINE_DOWN) || values.get(&knobs::SLOW_MACHINE_FACTOR) > 1.0 {
        return Err("the samples treat all machines alike; remove machine_off and slow_machine".into());
    }
    if values.get(&knobs::STORM_FACTOR) > 1.0 {
        storm::sample(&lab::cell(values, &lab::STORM_PHASES), lab::hedging(values), until)
    } else {
        let is_hedging = values.get(&knobs::HEDGE_BUDGET) > 0.0;
        let delay = is_hedging.then(|| values.get(&knobs::HEDGE_DELAY));
        query::sample(
            &lab::cell(values, &lab::STEADY_PHASES),
            lab::hedging(values),
            delay,
            until,
        )
    }
}
