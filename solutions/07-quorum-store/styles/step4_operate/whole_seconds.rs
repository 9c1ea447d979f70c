//! Another way: matches on both ancestry checks, and repairs once a version is 1 s old.

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent,
};

#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        match (first.has_seen(second), second.has_seen(first)) {
            (true, _) => Keep::First,
            (false, true) => Keep::Second,
            (false, false) => Keep::Both,
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.lacking > 0 && seen.age >= ms(1_000)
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
