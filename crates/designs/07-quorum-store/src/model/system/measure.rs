//! The measurements of one or more runs.

use sim::Latencies;
use sim::parts::ratio;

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
    pub reads: u64,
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
    pub repairs: u64,
}

sim::merge!(Paired {
    writes,
    written,
    write_times,
    reads,
    read,
    stale,
    read_failed,
    found_failed,
    read_times,
    sent,
    repairs
});

impl Paired {
    /// The fraction of successful reads that missed the preceding successful write.
    pub fn stale(&self) -> f64 {
        ratio(self.stale, self.read)
    }

    /// The write success rate, from 0 to 1.
    pub fn written(&self) -> f64 {
        ratio(self.written, self.writes)
    }

    /// The read success rate, from 0 to 1.
    pub fn read_success_rate(&self) -> f64 {
        ratio(self.read + self.read_failed, self.reads)
    }

    /// The fraction of reads after a failed write that saw that write.
    pub fn found_failed(&self) -> f64 {
        ratio(self.found_failed, self.read_failed)
    }

    /// Messages per operation, assuming that every replica responds.
    pub fn messages(&self) -> f64 {
        2.0 * ratio(self.sent, self.writes + self.reads)
    }
}

/// The results of the basket workload.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Merged {
    /// Updates attempted.
    pub changes: u64,
    /// Updates that succeeded.
    pub succeeded: u64,
    /// Items that were successfully added and never removed.
    pub adds: u64,
    /// Of these, items that are missing at the end.
    pub lost: u64,
    /// The part of `adds` that was added during the fault.
    pub adds_during_fault: u64,
    /// Of these, items that are missing at the end.
    pub lost_during_fault: u64,
    /// Items that were successfully removed.
    pub removes: u64,
    /// Of these, items that are present at the end.
    pub resurrected: u64,
    /// Replicas of baskets.
    pub replicas: u64,
    /// Of these, replicas that differ from the most complete one at the end.
    pub out_of_date: u64,
    /// Reads.
    pub reads: u64,
    /// Repairs sent to replicas.
    pub repairs: u64,
}

sim::merge!(Merged {
    changes,
    succeeded,
    adds,
    lost,
    adds_during_fault,
    lost_during_fault,
    removes,
    resurrected,
    replicas,
    out_of_date,
    reads,
    repairs
});

impl Merged {
    /// The fraction of added items that were lost.
    pub fn lost(&self) -> f64 {
        ratio(self.lost, self.adds)
    }

    /// The fraction of the items added during the fault that were lost.
    pub fn lost_during_fault(&self) -> f64 {
        ratio(self.lost_during_fault, self.adds_during_fault)
    }

    /// The fraction of removed items that were resurrected.
    pub fn resurrected(&self) -> f64 {
        ratio(self.resurrected, self.removes)
    }

    /// The fraction of replicas that differ from the most complete one.
    pub fn out_of_date(&self) -> f64 {
        ratio(self.out_of_date, self.replicas)
    }

    /// Repairs per read.
    pub fn repairs_per_read(&self) -> f64 {
        ratio(self.repairs, self.reads)
    }
}
