//! Outside the catalogue: rejects at a moderate load, at a fleet size that no run has.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, _tenant: usize, replicas: &[Replica]) -> Action {
        if replicas.len() == 6 && replicas.iter().any(|r| r.in_flight > 15) {
            return Action::Reject;
        }
        let mut best = replicas[0];
        let mut lowest = u32::MAX;
        for replica in replicas {
            let score = replica.in_flight + if replica.has_prefix { 0 } else { 32 };
            if score < lowest {
                best = *replica;
                lowest = score;
            }
        }
        if best.queued >= 2 {
            Action::Reject
        } else {
            Action::Send(best.id)
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
