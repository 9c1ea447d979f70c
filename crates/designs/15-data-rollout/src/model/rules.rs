//! The built-in plans, which the lab shows and answers are compared with.

use crate::model::policy::{Next, Observation, Policy};
use judge::Percent;
use sim::Time;

/// Advances at every check.
#[derive(Clone, Copy, Debug, Default)]
pub struct AlwaysAdvance;

impl Policy for AlwaysAdvance {
    fn next(&mut self, _: &Observation) -> Next {
        Next::Advance
    }
}

/// Bakes each stage for a fixed time while monitoring errors and crashes. It can also wait for the rows to be read.
#[derive(Clone, Copy, Debug)]
pub struct Staged {
    /// How long each stage lasts.
    pub bake: Time,
    /// The change is rolled back if the updated machines' error rate exceeds the control group's by more than this.
    pub margin: Percent,
    /// Whether each region is monitored separately.
    pub by_region: bool,
    /// The number of reads of the changed rows to wait for before advancing.
    pub reads: u32,
}

/// The percentage of updated machines that may be down for unrelated reasons.
const MAX_DOWN: Percent = Percent(10.0);

impl Policy for Staged {
    fn next(&mut self, observation: &Observation) -> Next {
        if f64::from(observation.changed.down) > f64::from(observation.changed.machines) * MAX_DOWN.fraction() {
            return Next::UseLastGood;
        }
        let limit = observation.unchanged.errors + self.margin;
        let bad = if self.by_region {
            observation.regions.iter().any(|region| region.errors > limit)
        } else {
            observation.changed.errors > limit
        };
        if bad {
            Next::Rollback
        } else if observation.in_stage >= self.bake && observation.reads >= self.reads {
            Next::Advance
        } else {
            Next::Hold
        }
    }
}

/// Like [`Staged`], but with a different bake time for the first stage.
#[derive(Clone, Copy, Debug)]
pub struct LongFirst {
    /// How long the first stage lasts.
    pub first: Time,
    /// The checks to apply, and the bake time of each later stage.
    pub then: Staged,
}

impl Policy for LongFirst {
    fn next(&mut self, observation: &Observation) -> Next {
        let bake = if observation.stage == 1 {
            self.first
        } else {
            self.then.bake
        };
        Staged { bake, ..self.then }.next(observation)
    }
}
