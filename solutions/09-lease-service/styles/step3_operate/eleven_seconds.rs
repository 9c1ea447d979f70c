//! Another way: the holder works for as long as the slow clock allows, and the store returns early.

use designs::lease_service::{Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Request, ms, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence <= ms(11_000)
    }

    fn accepts(&mut self, request: &Request) -> bool {
        if request.number < self.highest {
            return false;
        }
        self.highest = request.number;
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
