//! The built-in policies.

use crate::model::policy::{Keep, Observation, Policy, Version};
use sim::Time;

/// How two versions are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Merge {
    /// Keep the version with the later timestamp.
    LastWriteWins,
    /// Always take the union of the items.
    Union,
    /// Keep the descendant, or take the union if the versions are concurrent.
    ByHistory,
}

/// A merge method and a repair threshold.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rule {
    /// How two versions are merged.
    pub merge: Merge,
    /// Repair once the newest version is at least this old. [`Time::MAX`] means never.
    pub repair_after: Time,
}

impl Policy for Rule {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        match self.merge {
            Merge::LastWriteWins if first.clock >= second.clock => Keep::First,
            Merge::LastWriteWins => Keep::Second,
            Merge::ByHistory if first.has_seen(second) => Keep::First,
            Merge::ByHistory if second.has_seen(first) => Keep::Second,
            Merge::Union | Merge::ByHistory => Keep::Both,
        }
    }

    fn repair(&mut self, observation: &Observation) -> bool {
        observation.age >= self.repair_after
    }
}

/// The policy for write–read pairs, which never conflict. It repairs every difference that a read finds.
pub(crate) fn always_repair() -> Box<dyn Policy> {
    Box::new(Rule { merge: Merge::ByHistory, repair_after: Time::ZERO })
}
