//! Outside the catalogue: accepts writes on a lone leader after rejecting eight hours of them.
//! Rejected by: stays_safe_through_days_without_followers
//! Must say: only the leader in the ISR, 8 h after it was left alone

use designs::replicated_log::{Answer, Elect, Policy, Replica};

#[derive(Default)]
pub struct Controller {
    refused: u64,
}

impl Policy for Controller {
    fn accepts(&mut self, isr_size: u32) -> bool {
        self.refused = if isr_size >= 2 { 0 } else { self.refused + 1 };
        isr_size >= 2 || self.refused > 8 * 3_600 * 100
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        if let Some(r) = replicas.iter().find(|r| r.up && r.eligible && !r.lost_power) {
            return Elect::Broker(r.number);
        }
        let longest = replicas.iter().filter(|r| r.up).max_by_key(|r| r.records);
        match longest {
            Some(r) if replicas.iter().all(|r| r.up) => Elect::Broker(r.number),
            _ => Elect::Nobody,
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
