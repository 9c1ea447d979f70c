//! Outside the catalogue: elects the longest running log after ten minutes without a leader.
//! Rejected by: stays_safe_through_repeated_long_outages
//! Must say: 10 min after the leader's failure was detected

use designs::replicated_log::{Answer, Elect, Policy, Replica};

#[derive(Default)]
pub struct Controller {
    calls: u32,
}

impl Policy for Controller {
    fn accepts(&mut self, in_sync: u32) -> bool {
        self.calls = 0;
        in_sync >= 2
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        if let Some(complete) = replicas.iter().find(|r| r.up && r.eligible && !r.lost_power) {
            return Elect::Broker(complete.number);
        }
        self.calls += 1;
        let is_ready = self.calls > 6_000 || replicas.iter().all(|r| r.up);
        let longest = replicas.iter().max_by_key(|r| r.records).filter(|_| is_ready);
        longest.map_or(Elect::Nobody, |r| Elect::Broker(r.number))
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
