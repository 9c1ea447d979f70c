//! Another way: only a read raises the token, and only the most recent reader may write.

use designs::lease_service::{Answer, Claim, Expect, Kind, Limit, Observation, Policy, Quantity, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence < secs(10)
    }

    fn accepts(&mut self, request: &Request) -> bool {
        match request.kind {
            Kind::Read if request.number >= self.highest => {
                self.highest = request.number;
                true
            }
            Kind::Read => false,
            Kind::Write => request.number == self.highest,
        }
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
