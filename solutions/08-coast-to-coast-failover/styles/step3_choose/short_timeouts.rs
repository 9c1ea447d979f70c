//! Another way: timeouts that only just outlast the partitions that each service must ride out.
//! Both services recover sooner, but a slightly longer partition now stops their writes.

use designs::coast_to_coast_failover::{Configuration, Settings, secs};

pub fn answer() -> Configuration {
    Configuration {
        // The 5 s margin allows 4 s for late detection, and 1 s between checks.
        ledger: Settings { promote_after: secs(96), freeze_after: secs(91), max_lag: secs(5) },
        chat: Settings { promote_after: secs(8), freeze_after: secs(6), max_lag: secs(5) },
    }
}
