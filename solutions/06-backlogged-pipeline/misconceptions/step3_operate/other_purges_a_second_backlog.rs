//! Outside the catalogue: trims every backlog after the first by age, invoices included.
//! Rejected by: catches_up_after_every_outage
//! Must say: discarded an unexpired invoice

use designs::backlogged_pipeline::{Answer, Next, Observation, Policy, mins, secs};

#[derive(Default)]
pub struct Dispatcher {
    has_discarded: bool,
    has_recovered: bool,
}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        if self.has_discarded && seen.waiting == 1 {
            self.has_recovered = true;
        }
        if self.has_recovered && seen.waiting > 5_000 && seen.oldest.age > mins(10) {
            return Next::DiscardOldest;
        }
        if seen.newest.age + secs(5) > seen.newest.useful_until {
            self.has_discarded = true;
            return Next::DiscardNewest;
        }
        Next::Newest
    }
}

pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
