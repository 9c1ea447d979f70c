//! The basket workload: clients read a basket, merge its versions, change one item and write it back.

use super::{Version, ZONES};
use sim::{Time, ms, secs};

/// A workload in which clients at three coordinators update the same baskets.
#[derive(Clone, Debug, PartialEq)]
pub struct Baskets {
    /// The number of baskets. Each is equally likely to be visited.
    pub baskets: u32,
    /// The mean time between visits at one coordinator. Arrivals are Poisson.
    pub visit_interval: Time,
    /// The fraction of visits that only read.
    pub read_only_share: f64,
    /// The number of successive updates in every other visit.
    pub changes: u32,
    /// The time from the end of an update to the next read.
    pub pause: Time,
    /// The fraction of updates that remove an item. The rest add one.
    pub removes: f64,
    /// The read timeout, after which a read continues if it has at least one reply.
    pub read_timeout: Time,
    /// No visit starts after this time.
    pub until: Time,
}

impl Default for Baskets {
    fn default() -> Self {
        Baskets {
            baskets: 60,
            visit_interval: ms(100),
            read_only_share: 0.6,
            changes: 4,
            pause: ms(40),
            removes: 0.25,
            read_timeout: ms(50),
            until: secs(30),
        }
    }
}

/// The number of update IDs that each coordinator has for one basket.
pub const IDS_PER_COORDINATOR: u32 = 128 / ZONES;

/// The effect of a write on a basket.
#[derive(Clone, Copy, Debug, Default)]
pub struct Change {
    /// The item that was added or removed.
    pub(super) item: u128,
    pub(super) removes: bool,
}

/// Adds an item to a version, or removes the one that the random number `removal` selects. `made` counts this
/// coordinator's updates to the basket. Returns `None` once it has run out of IDs.
pub fn change(made: &mut u32, coordinator: u32, read: Version, removal: Option<u64>) -> Option<(Version, Change)> {
    if *made >= IDS_PER_COORDINATOR {
        return None;
    }
    let own = 1_u128 << (coordinator * IDS_PER_COORDINATOR + *made);
    *made += 1;
    let removed = removal.and_then(|random| nth_item(read.items, random));
    let items = match removed {
        Some(item) => read.items & !item,
        None => read.items | own,
    };
    let version = Version { changes: read.changes | own, items, ..read };
    Some((
        version,
        Change { item: removed.unwrap_or(own), removes: removed.is_some() },
    ))
}

/// Selects an item with a random 32-bit number.
pub fn nth_item(items: u128, random: u64) -> Option<u128> {
    let count = u64::from(items.count_ones());
    let mut skip = (random * count) >> 32;
    let mut rest = items;
    while rest != 0 {
        let lowest = 1 << rest.trailing_zeros();
        if skip == 0 {
            return Some(lowest);
        }
        skip -= 1;
        rest &= !lowest;
    }
    None
}
