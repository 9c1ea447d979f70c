//! Outside the catalogue: shuts out the first tenant that it saw, whenever a replica is down and the others are busy.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {
    first: Option<usize>,
}

impl Policy for Router {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        if self.first.is_none() {
            self.first = Some(tenant);
        }
        if self.first == Some(tenant) && replicas.len() < 8 && replicas[0].in_flight > 3 {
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
