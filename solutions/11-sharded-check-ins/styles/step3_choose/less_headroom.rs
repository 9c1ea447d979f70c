//! Another way: the check-ins alert just in time for the migration to finish. That saves days of
//! the third shard, but leaves almost no headroom for faster growth.

use designs::sharded_check_ins::{Choice, Configuration, Key, Watch, percent};

pub fn answer() -> Configuration {
    Configuration {
        check_ins: Choice { key: Key::Hash, watch: Watch::Fullest, at: percent(96) },
        orders: Choice { key: Key::Hash, watch: Watch::Fullest, at: percent(92) },
        meters: Choice { key: Key::Range, watch: Watch::Fullest, at: percent(75) },
    }
}
