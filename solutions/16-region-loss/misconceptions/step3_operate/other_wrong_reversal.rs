//! Outside the catalogue: ignores cold caches when estimating the crossover point.
//! Rejected by: the_claim_holds

use designs::region_loss::{Answer, Claim, Expect, Limit, Observation, Order, Policy, Quantity, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order {
            moved: seen.moved + (percent(95) - seen.busy) * 0.7,
            machines: seen.usual * 1.6 - percent(100),
        }
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Headroom,
        expects: [
            Expect::Lost(4.0, 8.0),
            Expect::MovedWithoutMachines(percent(32), percent(42)),
        ],
        reverses_when: (Quantity::Utilisation, 67.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
