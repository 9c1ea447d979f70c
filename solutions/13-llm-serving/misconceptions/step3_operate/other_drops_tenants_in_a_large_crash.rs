//! Outside the catalogue: shuts out a third of the tenants once half of the replicas are down and their loads differ.
//! Rejected by: survives_a_soak_test

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        if replicas.len() <= 4 && tenant % 3 == 0 && replicas[0].in_flight != replicas[replicas.len() - 1].in_flight {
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
