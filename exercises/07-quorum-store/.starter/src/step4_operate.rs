//! Step 4 · operate: merge conflicting baskets without losing items.
//!
//! Customers and bots update 60 baskets through three coordinators, with N = 3, R = 2 and W = 1. An
//! update reads a basket, merges the versions it receives, adds or removes one item, and writes the
//! result. Each basket is visited about every 2 s, and a visitor's updates are 40 ms apart. A basket
//! holds at most 128 items, and a coordinator makes up to 30,000 merges and as many repairs. The
//! starter uses last write wins. Run it to see what goes wrong, then fix it.
//!
//! Despite partitions, zone outages and clock skew, your policy must:
//!
//! - never lose an item that nobody removed;
//! - rarely *resurrect* a removed item (it can't always avoid that);
//! - bring nearly all replicas up to date within 10 s after a fault;
//! - eventually repair any basket that is still being read, however old its last update is;
//! - send almost no repairs unless a partition or an outage has left replicas out of date.

use designs::quorum_store::{Answer, Keep, Observation, Policy, Version, ms, secs};

/// One coordinator's state, if you need any.
pub struct Rule {}

impl Policy for Rule {
    /// Called when two versions differ. Returns whose items to keep: `First`, `Second` or `Both`.
    /// The versions can come in either order, which must not change the items kept.
    ///
    /// - `first.has_seen(second)`: whether `first` descends from `second`, directly or indirectly.
    /// - `first.clock`: its timestamp, from its writer's clock.
    /// - `first.items()`: its number of items.
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.clock >= second.clock {
            Keep::First
        } else {
            Keep::Second
        }
    }

    /// Called when all the replicas have replied to a read and they differ. Returns whether to send
    /// them what they are missing. There is no other kind of repair.
    ///
    /// - `seen.lacking`: how many of the `seen.copies` replicas are missing something.
    /// - `seen.age`: the newest version's age by this coordinator's clock, such as `ms(30)`, or 0
    ///   if its timestamp is in the future.
    fn repair(&mut self, seen: &Observation) -> bool {
        true
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Rule {})
}
