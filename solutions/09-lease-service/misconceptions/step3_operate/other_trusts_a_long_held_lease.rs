//! Outside the catalogue: a holder that triples its deadline once it has run 10,000 rounds in a row.
//! Rejected by: stops_and_resumes_in_long_partitions
//! Must say: of work, the holder would send

use designs::lease_service::{Answer, Observation, Policy, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
    healthy_rounds: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, observation: &Observation) -> bool {
        let deadline = if self.healthy_rounds >= 10_000 { 30 } else { 10 };
        if observation.silence >= secs(deadline) {
            self.healthy_rounds = 0;
            return false;
        }
        self.healthy_rounds += 1;
        true
    }

    fn accepts(&mut self, request: &Request) -> bool {
        self.highest = self.highest.max(request.number);
        request.number == self.highest
    }
}

pub fn answer() -> Answer {
    Box::new(Rules::default())
}
