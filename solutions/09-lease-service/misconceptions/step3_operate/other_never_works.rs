//! Outside the catalogue: a holder that does nothing.
//! Rejected by: survives_a_pause

use designs::lease_service::{Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, _seen: &Observation) -> bool {
        false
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
            Expect::CrashDowntime(secs(13), secs(22)),
            Expect::OutageDowntime(secs(40), secs(60)),
        ],
        reverses_when: (Quantity::OutageSeconds, 39.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Rules::default())
}
