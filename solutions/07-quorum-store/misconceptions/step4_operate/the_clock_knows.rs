//! Believes: of two concurrent versions, the later one contains everything that the earlier one did.
//! Seen in: last write wins, the default in several stores.
//! Rejected by: loses_hardly_anything_in_a_cut
//! Must hear: what happens to an item that is only in the version with the earlier timestamp?

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent,
};

#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.clock >= second.clock {
            Keep::First
        } else {
            Keep::Second
        }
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
