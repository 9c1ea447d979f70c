//! Outside the catalogue: doubles its safety margin after each backlog, and never resets it.
//! Rejected by: catches_up_after_every_outage
//! Must say: with 5 minutes or more left

use designs::backlogged_pipeline::{Answer, Next, Observation, Policy, secs};

#[derive(Default)]
pub struct Dispatcher {
    is_behind: bool,
    backlogs: u32,
}

impl Policy for Dispatcher {
    fn next(&mut self, seen: &Observation) -> Next {
        if seen.waiting > 1_000 {
            self.is_behind = true;
        } else if self.is_behind && seen.waiting == 1 {
            self.is_behind = false;
            self.backlogs += 1;
        }
        if seen.newest.age + secs(30 << self.backlogs) > seen.newest.useful_until {
            return Next::DiscardNewest;
        }
        Next::Newest
    }
}

pub fn answer() -> Answer {
    Box::new(Dispatcher::default())
}
