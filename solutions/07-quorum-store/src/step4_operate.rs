//! Step 4 · operate: keep the descendant, or take the union if the versions are concurrent.

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent,
};

/// This policy needs no state, because each version records its own ancestry.
#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.has_seen(second) {
            Keep::First
        } else if second.has_seen(first) {
            Keep::Second
        } else {
            // The versions are concurrent. An item removed on only one side may be resurrected.
            Keep::Both
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        // A more recent write is probably still in flight to the slower replicas.
        seen.age > ms(200)
    }
}

/// Creates a new instance of the policy.
pub fn answer() -> Answer {
    Box::new(Rule::default())
}

/// The reasoning behind the policy.
pub fn claim() -> MergeClaim {
    MergeClaim {
        // Concurrent versions come from updates on both sides while the partition lasts.
        binding: MergeLimit::PartitionDuration,
        expects: [
            MergeExpect::ResurrectedInPartition(percent(7), percent(13)),
            MergeExpect::RepairsInZoneOutage(percent(2), percent(4)),
        ],
        // Last write wins loses about this many items for each extra one that we resurrect.
        reverses_when: (MergeQuantity::ResurrectionWeight, 8.2),
    }
}
