//! Outside the catalogue: accepts writes on a lone leader after rejecting six hours of them.
//! Rejected by: stays_safe_through_days_without_followers
//! Must say: accepted writes with only the leader in the ISR

use designs::replicated_log::{Answer, Elect, Policy, Replica};

#[derive(Default)]
pub struct Controller {
    rejected: u64,
}

impl Policy for Controller {
    fn accepts(&mut self, in_sync: u32) -> bool {
        self.rejected = if in_sync >= 2 { 0 } else { self.rejected + 1 };
        in_sync >= 2 || self.rejected > 2_160_000
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        if let Some(complete) = replicas.iter().find(|r| r.up && r.eligible && !r.lost_power) {
            return Elect::Broker(complete.number);
        }
        let longest = replicas
            .iter()
            .max_by_key(|r| r.records)
            .filter(|_| replicas.iter().all(|r| r.up));
        longest.map_or(Elect::Nobody, |r| Elect::Broker(r.number))
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
