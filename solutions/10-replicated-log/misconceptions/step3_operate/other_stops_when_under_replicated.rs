//! Outside the catalogue: stops accepting writes after 360,000 calls with only two replicas.
//! Rejected by: stays_safe_through_days_without_followers
//! Must say: rejected every write

use designs::replicated_log::{Answer, Elect, Policy, Replica};

#[derive(Default)]
pub struct Controller {
    with_two: u64,
}

impl Policy for Controller {
    fn accepts(&mut self, isr_size: u32) -> bool {
        self.with_two = if isr_size == 2 { self.with_two + 1 } else { 0 };
        isr_size >= 2 && self.with_two <= 3_600 * 100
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
