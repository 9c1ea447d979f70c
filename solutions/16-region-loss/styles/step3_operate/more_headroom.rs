//! Another way: fills the regions to only 91% utilisation, and requests more machines to make up for it.

use designs::region_loss::{Answer, Observation, Order, Policy, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        Order {
            moved: seen.moved + (percent(91) - seen.busy) * 0.7,
            // Two regions have to carry the load of three at 91% utilisation: 1.5 ÷ 0.91 ≈ 1.65.
            machines: seen.usual * 1.65 - percent(100),
        }
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
