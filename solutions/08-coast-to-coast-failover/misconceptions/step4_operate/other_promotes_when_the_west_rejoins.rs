//! Outside the catalogue: the West keeps a decision to promote that it made while it was isolated.
//! Rejected by: stays_safe_in_a_day_long_outage
//! Must say: this policy failed over from a healthy primary

use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, secs};

#[derive(Default)]
pub struct Failover {
    has_decided: bool,
}

impl Policy for Failover {
    fn tick(&mut self, seen: &Observation) -> Action {
        if seen.here == seen.primary && !seen.with_majority && seen.majority_for >= secs(8) {
            return Action::Freeze;
        }
        let lag = seen.replica_behind + (seen.stream_silent - seen.primary_silent);
        self.has_decided |= seen.here == Site::West && seen.primary_silent >= secs(12) && lag <= secs(5);
        if self.has_decided && seen.primary == Site::East {
            return Action::Promote(Site::West);
        }
        Action::Wait
    }
}

pub fn answer() -> Answer {
    Box::new(Failover::default())
}
