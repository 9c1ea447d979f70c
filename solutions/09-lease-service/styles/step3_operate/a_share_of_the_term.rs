//! Another way: the holder stops after 60% of the lease, and the claim varies the partition.

use designs::lease_service::{Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Request, secs};

#[derive(Default)]
pub struct Rules {
    highest: u64,
}

impl Policy for Rules {
    fn goes_on(&mut self, seen: &Observation) -> bool {
        seen.silence * 5 < seen.term * 3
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
            Expect::OrdersInPauses(14.0, 28.0),
            Expect::OutageDowntime(secs(40), secs(60)),
        ],
        reverses_when: (Quantity::PartitionSeconds, 41.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Rules::default())
}
