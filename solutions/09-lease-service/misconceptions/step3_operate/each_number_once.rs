//! Believes: each write carries a higher token than the previous write.
//! Seen in: no published example yet; anticipated by the authors.
//! Rejected by: survives_a_pause
//! Must hear: does the token change with each write, or with each holder?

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
        let newer = request.number > self.highest;
        if newer {
            self.highest = request.number - u64::from(request.kind == Kind::Read);
        }
        newer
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
