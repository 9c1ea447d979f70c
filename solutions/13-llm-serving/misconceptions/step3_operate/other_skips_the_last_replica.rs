//! Outside the catalogue: its loop stops one short, so it never uses the last replica.
//! Rejected by: keeps_serving_after_a_crash
//! Must say: left 1 live replica unused

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {}

impl Policy for Router {
    fn route(&mut self, _tenant: usize, replicas: &[Replica]) -> Action {
        let mut best = replicas[0];
        let mut lowest = u32::MAX;
        for replica in &replicas[..replicas.len() - 1] {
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
