//! Believes: replicas differ so rarely that either version will do.
//! Seen in: caches that return the first reply.
//! Rejected by: loses_hardly_anything_in_a_cut
//! Must hear: what happens to updates that are only in the version you discard?

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent,
};

#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        Keep::First
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.age > ms(200)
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
