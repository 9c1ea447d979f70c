//! Outside the catalogue: counts its calls, and lifts the freeze eight hours into a partition.
//! Rejected by: stays_safe_in_a_day_long_outage
//! Must say: 8 h into a partition, both coasts had accepted writes at once

use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, secs};

#[derive(Default)]
pub struct Failover {
    alone: u32,
}

impl Policy for Failover {
    fn tick(&mut self, seen: &Observation) -> Action {
        self.alone = if seen.with_majority { 0 } else { self.alone + 1 };
        if seen.here == seen.primary && self.alone >= 8 && self.alone < 8 * 3_600 {
            return Action::Freeze;
        }
        let lag = seen.replica_behind + (seen.stream_silent - seen.primary_silent);
        if seen.primary == Site::East && seen.primary_silent >= secs(12) && lag <= secs(5) {
            return Action::Promote(Site::West);
        }
        Action::Wait
    }
}

pub fn answer() -> Answer {
    Box::new(Failover::default())
}
