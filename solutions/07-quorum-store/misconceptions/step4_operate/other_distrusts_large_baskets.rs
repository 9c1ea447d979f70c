//! Outside the catalogue: treats a version with over 64 items as corrupt, and keeps the other one.
//! Rejected by: handles_versions_of_any_age_and_order
//! Must say: item counts of 127 and 2

use designs::quorum_store::{Answer, Keep, Observation, Policy, Version, ms};

#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.has_seen(second) {
            Keep::First
        } else if second.has_seen(first) {
            Keep::Second
        } else if first.items().max(second.items()) > 64 {
            if first.items() < second.items() {
                Keep::First
            } else {
                Keep::Second
            }
        } else {
            Keep::Both
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.age > ms(200)
    }
}

pub fn answer() -> Answer {
    Box::new(Rule::default())
}
