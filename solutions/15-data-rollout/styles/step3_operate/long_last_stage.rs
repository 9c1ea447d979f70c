//! Another way: reach half of the fleet within an hour, and bake there. The first stage's leak and
//! a fault in a later stage then show in the same wait, so a good change finishes in 4 h.
//!
//! It relies on a leak being gradual and starting on the first machines. A fault that strikes every
//! updated machine in the third hour takes down half of the fleet, where a long canary loses 1%.

use designs::data_rollout::{Answer, Next, Observation, Policy, minutes, percent};

#[derive(Default)]
pub struct Rollout {}

impl Policy for Rollout {
    fn next(&mut self, seen: &Observation) -> Next {
        let expected_down = seen.changed.machines * seen.unchanged.down / seen.unchanged.machines;
        if seen.changed.down > 2 * expected_down + 5 {
            return Next::UseLastGood;
        }
        for region in &seen.regions {
            if region.errors > seen.unchanged.errors + percent(3) {
                return Next::Rollback;
            }
        }
        // The first stage's machines are now only 2% of the updated ones, so their leak barely moves
        // the average. But the sample is large enough for a narrow margin.
        if seen.stage == 3 && seen.changed.errors > seen.unchanged.errors + percent(0.5) {
            return Next::Rollback;
        }
        // The first bake outlasts a rollback, so the leak is undone before it shows on later machines.
        let bake = match seen.stage {
            1 => minutes(45),
            2 => minutes(5),
            _ => minutes(190),
        };
        if seen.in_stage >= bake && seen.reads >= 3 {
            return Next::Advance;
        }
        Next::Hold
    }
}

pub fn answer() -> Answer {
    Box::new(Rollout::default())
}
