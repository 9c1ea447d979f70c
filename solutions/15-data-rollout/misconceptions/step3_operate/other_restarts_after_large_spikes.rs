//! Outside the catalogue: starts the stage's bake time again after every large spike, however many there are.
//! Rejected by: lets_a_good_change_through_a_larger_spike
//! Must say: is still holding in

use designs::data_rollout::{Answer, Next, Observation, Policy, Time, hours, percent};

#[derive(Default)]
pub struct Rollout {
    last_spike: Time,
}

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
        if seen.unchanged.errors > percent(5) {
            self.last_spike = seen.since_start;
        }
        let baked = seen.in_stage.min(seen.since_start - self.last_spike);
        if baked >= hours(4) && seen.reads >= 20 {
            return Next::Advance;
        }
        Next::Hold
    }
}

pub fn answer() -> Answer {
    Box::new(Rollout::default())
}
