//! Outside the catalogue: takes the number of machines from a table, whose middle row is too small at its upper end.
//! Rejected by: handles_any_combination_of_conditions
//! Must say: ended up serving only

use designs::region_loss::{Answer, Observation, Order, Policy, percent};

#[derive(Default)]
pub struct Evacuation {}

impl Policy for Evacuation {
    fn evacuate(&mut self, seen: &Observation) -> Order {
        let machines = if seen.usual > percent(75) {
            percent(35)
        } else if seen.usual > percent(60) {
            percent(10)
        } else {
            percent(0)
        };
        Order { moved: seen.moved + (percent(95) - seen.busy) * 0.7, machines }
    }
}

pub fn answer() -> Answer {
    Box::new(Evacuation::default())
}
