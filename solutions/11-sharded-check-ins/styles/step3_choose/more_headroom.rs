//! Another way: the check-ins alert as early as the budget allows, which leaves headroom for faster
//! growth or a slower migration.

use designs::sharded_check_ins::{Choice, Configuration, Key, Watch, percent};

pub fn answer() -> Configuration {
    Configuration {
        check_ins: Choice { key: Key::Hash, watch: Watch::Fullest, at: percent(88) },
        orders: Choice { key: Key::Hash, watch: Watch::Fullest, at: percent(92) },
        meters: Choice { key: Key::Range, watch: Watch::Fullest, at: percent(75) },
    }
}
