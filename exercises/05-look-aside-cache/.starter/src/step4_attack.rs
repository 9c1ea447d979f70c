//! Step 4 · attack: the ordinary day on which a small fault is one too many.
//!
//! Two caches get the same requests. Both ask the database once for each value. One of them has no more than 50 queries under way at a time.
//! At second 10 up to three of the twenty nodes are emptied. Find settings with which the cache without the limit serves fewer than 95 % of its
//! users half a minute later, while the other serves 99 %. Without an emptied node both must serve 99 %.
//!
//! `requests_per_second` is 500 to 2,000, `lifetime` (how long a copy is fresh) a minute to an hour, `emptied` at most 3.
//!
//! An answer has this shape; the values are arbitrary: `Attack { requests_per_second: 900.0, lifetime: secs(3_000), emptied: 1 }`.

use designs::look_aside_cache::{Attack, secs};

/// Your attack.
pub fn answer() -> Attack {
    todo!("step 4: an ordinary day, and up to three empty nodes")
}
