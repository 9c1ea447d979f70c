//! Outside the catalogue: expects the new holder to take over almost immediately.
//! Rejected by: the_claim_holds

use designs::lease_service::{Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence < secs(10)
    }

    fn accepts(&mut self, request: &Request) -> bool {
        self.highest = self.highest.max(request.number);
        request.number == self.highest
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::LeaseDuration,
        expects: [
            Expect::CrashDowntime(secs(3), secs(6)),
            Expect::OutageDowntime(secs(40), secs(60)),
        ],
        reverses_when: (Quantity::OutageSeconds, 39.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Rules::default())
}
