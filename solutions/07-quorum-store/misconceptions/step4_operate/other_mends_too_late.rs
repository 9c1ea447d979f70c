//! Outside the catalogue: repairs replicas only after 30 s.
//! Rejected by: loses_hardly_anything_in_a_cut

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent,
};

#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.has_seen(second) {
            Keep::First
        } else if second.has_seen(first) {
            Keep::Second
        } else {
            Keep::Both
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.age > ms(30_000)
    }
}

pub fn answer() -> Answer {
    Box::new(Rule::default())
}

pub fn claim() -> MergeClaim {
    MergeClaim {
        binding: MergeLimit::PartitionDuration,
        expects: [
            MergeExpect::ResurrectedInPartition(percent(7), percent(13)),
            MergeExpect::RepairsInZoneOutage(percent(2), percent(4)),
        ],
        reverses_when: (MergeQuantity::ResurrectionWeight, 8.2),
    }
}
