//! Another way: fixed-size steps that shrink as headroom runs out, and reverse near full capacity.

use designs::region_loss::{Answer, Claim, Expect, Limit, Observation, Order, Policy, Quantity, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order {
            moved: if seen.busy < percent(75) {
                seen.moved + percent(15)
            } else if seen.busy < percent(93) {
                seen.moved + percent(4)
            } else if seen.busy < percent(97) {
                seen.moved
            } else {
                seen.moved - percent(3)
            },
            machines: seen.usual * 1.6 - percent(100),
        }
    }
}

pub fn claim() -> Claim {
    Claim {
        binding: Limit::Headroom,
        expects: [Expect::Lost(4.0, 8.0), Expect::Machines(percent(22), percent(32))],
        reverses_when: (Quantity::Regions, 5.0),
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
