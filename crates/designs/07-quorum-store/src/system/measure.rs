//! The measurements of one or more runs.

use sim::Latencies;

pub use sim::parts::ratio as share;

/// The results of the workload of write–read pairs.
#[derive(Clone, Debug, Default)]
pub struct Paired {
    /// Writes started.
    pub writes: u64,
    /// Writes that succeeded.
    pub written: u64,
    /// The latencies of successful writes.
    pub write_times: Latencies,
    /// Reads started.
    pub asked: u64,
    /// Successful reads that followed a successful write.
    pub read: u64,
    /// Of these, reads that did not see that write.
    pub stale: u64,
    /// Successful reads that followed a failed write.
    pub read_failed: u64,
    /// Of these, reads that saw that write.
    pub found_failed: u64,
    /// The latencies of successful reads.
    pub read_times: Latencies,
    /// Messages sent to replicas.
    pub sent: u64,
    /// Of these, repairs and hints.
    pub mended: u64,
}

sim::merge!(Paired {
    writes,
    written,
    write_times,
    asked,
    read,
    stale,
    read_failed,
    found_failed,
    read_times,
    sent,
    mended
});

impl Paired {
    /// The fraction of successful reads that missed the preceding successful write.
    pub fn stale(&self) -> f64 {
        share(self.stale, self.read)
    }

    /// The write success rate, from 0 to 1.
    pub fn written(&self) -> f64 {
        share(self.written, self.writes)
    }

    /// The read success rate, from 0 to 1.
    pub fn served(&self) -> f64 {
        share(self.read + self.read_failed, self.asked)
    }

    /// The fraction of reads after a failed write that saw that write.
    pub fn found_failed(&self) -> f64 {
        share(self.found_failed, self.read_failed)
    }

    /// Messages per operation, assuming that every replica responds.
    pub fn messages(&self) -> f64 {
        2.0 * share(self.sent, self.writes + self.asked)
    }
}

/// The results of the basket workload.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Merged {
    /// Updates attempted.
    pub changes: u64,
    /// Updates that succeeded.
    pub answered: u64,
    /// Items that were successfully added and never removed.
    pub adds: u64,
    /// Of these, items that are missing at the end.
    pub lost: u64,
    /// The part of `adds` that was added during the fault.
    pub adds_in_trouble: u64,
    /// Of these, items that are missing at the end.
    pub lost_in_trouble: u64,
    /// Items that were successfully removed.
    pub removes: u64,
    /// Of these, items that are present at the end.
    pub came_back: u64,
    /// Replicas of baskets.
    pub copies: u64,
    /// Of these, replicas that differ from the most complete one at the end.
    pub behind: u64,
    /// Reads.
    pub reads: u64,
    /// Repairs sent to replicas.
    pub mended: u64,
}

sim::merge!(Merged {
    changes,
    answered,
    adds,
    lost,
    adds_in_trouble,
    lost_in_trouble,
    removes,
    came_back,
    copies,
    behind,
    reads,
    mended
});

impl Merged {
    /// The fraction of added items that were lost.
    pub fn lost(&self) -> f64 {
        share(self.lost, self.adds)
    }

    /// The fraction of the items added during the fault that were lost.
    pub fn lost_in_trouble(&self) -> f64 {
        share(self.lost_in_trouble, self.adds_in_trouble)
    }

    /// The fraction of removed items that were resurrected.
    pub fn came_back(&self) -> f64 {
        share(self.came_back, self.removes)
    }

    /// The fraction of replicas that differ from the most complete one.
    pub fn behind(&self) -> f64 {
        share(self.behind, self.copies)
    }

    /// Repairs per read.
    pub fn repairs(&self) -> f64 {
        share(self.mended, self.reads)
    }
}
