//! The merge and repair policy: versions, the policy trait, its inputs and its possible decisions.

use sim::Time;

/// A version of a basket, as stored on one replica.
///
/// Every update to a basket has a unique ID. A version records the IDs of the updates it descends from, as a version
/// vector does in a real store. Each item is identified by the update that added it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Version {
    /// The timestamp, taken from the writer's clock. Different writers' clocks may disagree.
    pub clock: Time,
    /// One bit for each update that this version descends from, including its own.
    pub(crate) changes: u128,
    /// One bit for each item, identified by the update that added it.
    pub(crate) items: u128,
}

impl Version {
    /// Returns whether this version descends from `other`, directly or indirectly. Every version has seen itself.
    pub fn has_seen(&self, other: &Version) -> bool {
        other.changes & !self.changes == 0
    }

    /// Returns the number of items in the basket.
    pub fn items(&self) -> u32 {
        self.items.count_ones()
    }

    /// Merges two versions, keeping the items that `keep` selects. The result descends from both.
    pub fn merged(&self, other: &Version, keep: Keep) -> Version {
        let items = match keep {
            Keep::First => self.items,
            Keep::Second => other.items,
            Keep::Both => self.items | other.items,
        };
        Version { clock: self.clock.max(other.clock), changes: self.changes | other.changes, items }
    }

    /// Builds a version from bit masks, for probing a policy.
    pub fn of(changes: u128, items: u128, clock: Time) -> Version {
        Version { clock, changes, items }
    }
}

/// Which items to keep when two versions of a basket are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keep {
    /// The first version's items.
    First,
    /// The second version's items.
    Second,
    /// The union of both versions' items.
    Both,
}

/// What a coordinator sees when every replica has replied to a read and the replies differ.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// The number of replicas that are missing something the others have.
    pub lacking: u32,
    /// The total number of replicas.
    pub copies: u32,
    /// The age of the newest version: this coordinator's clock minus the version's timestamp, or 0 if the timestamp is
    /// in the future.
    pub age: Time,
}

/// Decides how versions are merged and when replicas are repaired. Each of the three coordinators has its own instance.
pub trait Policy {
    /// Chooses which items to keep when a read returns two different versions.
    fn merge(&mut self, first: &Version, second: &Version) -> Keep;
    /// Returns whether to send the out-of-date replicas what they are missing.
    fn repair(&mut self, observation: &Observation) -> bool;
}

/// A learner's policy.
pub type Answer = Box<dyn Policy>;
