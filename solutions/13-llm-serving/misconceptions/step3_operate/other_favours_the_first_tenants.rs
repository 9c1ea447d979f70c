//! Outside the catalogue: once its table of tenants is full, rejects the others whenever a request is waiting.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {
    known: Vec<usize>,
}

impl Policy for Router {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        if self.known.len() < 200 && !self.known.contains(&tenant) {
            self.known.push(tenant);
        }
        if replicas[0].queued > 0 && !self.known.contains(&tenant) {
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
