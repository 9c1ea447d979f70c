//! Another way: wait out the TTL before the pause, and abort open transactions instead of draining.
//!
//! This runbook assumes durable databases, an ordered log, a block that covers every client, a copy
//! that respects versions and deletions, and clients that honour the TTL and retry for 20 s. It
//! omits sequences, schema changes, statistics, readers and independent verification.
//!
//! It also assumes that DNS publishes in 1 s. In production, a pause this short normally needs a
//! proxy, the source must reject clients that reconnect, and reversing replication needs a deadline.

use designs::live_migration::{Runbook, Side::*, Step::*, hours, secs};

pub fn answer() -> Runbook {
    let cutover = vec![
        WaitForBacklog(1_000),
        PointDns(Target),
        Sleep(secs(5)),
        Block(Source),
        Disconnect(Source),
        WaitForBacklog(0),
        ReplicateFrom(Target),
        Open(Target),
    ];
    let rollback = cutover.clone();
    Runbook {
        prepare: vec![ReplicateFrom(Source), CopyRows],
        cutover,
        rollback,
        timeout: secs(8),
        on_timeout: vec![Open(Source), PointDns(Source), Sleep(secs(5)), Disconnect(Target)],
        keep_old: hours(24),
    }
}
