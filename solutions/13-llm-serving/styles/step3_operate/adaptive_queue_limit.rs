//! Another way: allows a short queue while queues are rare, and none once they are common. In a
//! healthy fleet a queued request only waits for a step to end, but in an overloaded one it waits
//! for memory.

use designs::llm_serving::{Action, Answer, Policy, Replica};

#[derive(Default)]
pub struct Router {
    /// A moving average, over about 100 requests, of the share of replicas that have a queue.
    pressure: f64,
}

impl Policy for Router {
    fn route(&mut self, _tenant: usize, replicas: &[Replica]) -> Action {
        let with_a_queue = replicas.iter().filter(|r| r.queued > 0).count();
        self.pressure = 0.99 * self.pressure + 0.01 * with_a_queue as f64 / replicas.len() as f64;
        let limit = if self.pressure > 0.13 { 1 } else { 4 };
        let best = replicas
            .iter()
            .min_by_key(|r| r.in_flight + if r.has_prefix { 0 } else { 32 })
            .unwrap();
        if best.queued >= limit {
            Action::Reject
        } else {
            Action::Send(best.id)
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Router::default())
}
