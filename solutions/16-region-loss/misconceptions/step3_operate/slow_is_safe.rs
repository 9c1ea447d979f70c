//! Believes: as long as users are moved slowly, there will be capacity for them.
//! Seen in: no published example yet; the authors expect it.
//! Rejected by: does_without_machines
//! Must hear: how could your policy tell that the next step would overload the regions?

use designs::region_loss::{Answer, Claim, Expect, Limit, Observation, Order, Policy, Quantity, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order { moved: seen.moved + percent(3), machines: seen.usual * 1.6 - percent(100) }
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Headroom,
        expects: [
            Expect::Lost(4.0, 8.0),
            Expect::MovedWithoutMachines(percent(32), percent(42)),
        ],
        reverses_when: (Quantity::Utilisation, 50.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
