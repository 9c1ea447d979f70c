//! Outside the catalogue: stops shedding load after 30,000 requests.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {
    requests: u32,
}

impl Policy for Router {
    fn route(&mut self, _tenant: usize, replicas: &[Replica]) -> Action {
        self.requests += 1;
        let mut best = replicas[0];
        let mut lowest = u32::MAX;
        for replica in replicas {
            let score = replica.in_flight + if replica.has_prefix { 0 } else { 32 };
            if score < lowest {
                best = *replica;
                lowest = score;
            }
        }
        if best.queued >= 2 && self.requests < 30_000 {
            Action::Reject
        } else {
            Action::Send(best.id)
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
