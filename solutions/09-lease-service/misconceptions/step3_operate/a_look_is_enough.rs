//! Believes: nothing can happen between the clock check and the write.
//! Seen in: AWS, 20 October 2025, where a worker checked its plan only once, before starting; Kleppmann 2016 explains the flaw.
//! Rejected by: survives_a_pause
//! Must hear: once the clock check has passed, which component can still stop the write?

use designs::lease_service::{Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Request, secs};

#[derive(Default)]
pub struct Rules {}

impl Policy for Rules {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence < secs(10)
    }

    fn accepts(&mut self, _request: &Request) -> bool {
        true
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
