//! Another way: the holder works for 12 s, so it loses less time to a long election. On the slow
//! clock that is 16 s, which outlasts the lease, so an occasional order is sent without it.

use designs::lease_service::{Answer, Observation, Policy, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, observation: &Observation) -> bool {
        observation.silence < secs(12)
    }

    fn accepts(&mut self, request: &Request) -> bool {
        self.highest = self.highest.max(request.number);
        request.number == self.highest
    }
}

pub fn answer() -> Answer {
    Box::new(Rules::default())
}
