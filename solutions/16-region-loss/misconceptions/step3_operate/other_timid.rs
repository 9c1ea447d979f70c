//! Outside the catalogue: caps utilisation at 80%.
//! Rejected by: does_without_machines

use designs::region_loss::{Answer, Claim, Expect, Limit, Observation, Order, Policy, Quantity, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order {
            moved: seen.moved + (percent(80) - seen.busy) * 0.7,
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
        reverses_when: (Quantity::Utilisation, 50.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
