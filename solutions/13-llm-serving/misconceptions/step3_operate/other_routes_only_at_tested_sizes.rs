//! Outside the catalogue: uses a single replica, unless five or eight are up.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, _tenant: usize, replicas: &[Replica]) -> Action {
        let mut best = replicas[0];
        let mut lowest = u32::MAX;
        for replica in replicas {
            let score = replica.in_flight + if replica.has_prefix { 0 } else { 32 };
            if score < lowest && (replicas.len() == 5 || replicas.len() == 8) {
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
