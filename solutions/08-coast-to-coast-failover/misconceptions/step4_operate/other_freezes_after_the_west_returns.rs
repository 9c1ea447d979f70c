//! Outside the catalogue: freezes for three minutes when a replica that was lost comes back.
//! Rejected by: stays_safe_in_a_day_long_outage
//! Must say: after the last fault ended, writes had been down for 70 s

use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, secs};

#[derive(Default)]
pub struct Failover {
    pause: u32,
}

impl Policy for Failover {
    fn tick(&mut self, seen: &Observation) -> Action {
        if seen.here == seen.primary && !seen.with_majority && seen.majority_for >= secs(8) {
            return Action::Freeze;
        }
        if seen.primary == Site::East && seen.majority_for > seen.stream_silent && seen.stream_silent > secs(300) {
            self.pause = 180;
        } else if seen.here == Site::East && self.pause > 0 {
            self.pause -= 1;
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
