//! Samples a run, minute by minute, for the essay's system figures.

mod limits;
mod shard;

use crate::lab::{self, knobs};
use crate::model::system::{Fault, in_minutes};
use design_kit::lab::KnobValues;
use design_kit::recording::Samples;
use sim::Time;

/// Samples the first `until` minutes of the lab's first controller. When nodes hang, the samples follow one shard. After a
/// bad update, they follow the limit on reboots, both in that incident and in a hang of the same nodes.
///
/// # Errors
/// Fails if the run ends before then, or if the picture can't show the incident or the controller.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let (system, rules) = (lab::system(values), lab::rules(values.get(&knobs::POLICY), values));
    if until >= in_minutes(system.end()) {
        return Err(format!("the run ends before minute {until}; raise run_lasts"));
    }
    if system.spread_over > Time::ZERO {
        return Err("the pictures show only nodes that fail together; set over=0".into());
    }
    match system.incident {
        Some(Fault::Hung) => shard::sample(&system, &rules, until as u64),
        Some(Fault::BadUpdate) => limits::sample(&system, &rules, until as u64),
        _ => Err("the pictures show only hung nodes or a bad update; set fault=hang or fault=bad-update".into()),
    }
}
