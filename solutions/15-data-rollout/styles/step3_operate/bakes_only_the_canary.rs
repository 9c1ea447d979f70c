//! Another way: time the bake from the start of the rollout, so each later stage lasts one check.
//! It finishes in 4.2 h, but a fault that takes longer to show in those stages reaches every machine.

use designs::data_rollout::{Answer, Next, Observation, Policy, hours, percent};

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
        if seen.since_start >= hours(4) && seen.reads >= 20 {
            return Next::Advance;
        }
        Next::Hold
    }
}

pub fn answer() -> Answer {
    Box::new(Rollout::default())
}
