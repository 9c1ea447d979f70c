//! The measurements of a run.

use sim::parts::ratio;
use sim::{Latencies, Time, ms};

/// A time slice counts as slow if its median read latency is above this.
pub const SLOW_LATENCY: Time = ms(100);

/// The measurements of the reads that arrived in one phase.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// Read latencies, measured at the store.
    pub latencies: Latencies,
    /// Reads that arrived.
    pub reads: u64,
    /// The disk operations that those reads needed.
    pub operations: u64,
    /// Reads of a photo that didn't fit, or that has no replica on a machine that is up.
    pub unreadable: u64,
    /// Reads rejected because a disk's queue was full.
    pub rejected: u64,
    /// Disk time used in this phase.
    pub busy_time: Time,
    /// Disk time available in this phase.
    pub available_time: Time,
}

sim::merge!(Totals { latencies, reads, operations, unreadable, rejected, busy_time, available_time });

impl Totals {
    /// The mean number of disk operations per read.
    pub fn operations_per_read(&self) -> f64 {
        ratio(self.operations, self.reads - self.unreadable)
    }

    /// Disk utilisation, from 0 to 1.
    pub fn utilisation(&self) -> f64 {
        ratio(self.busy_time.as_ns(), self.available_time.as_ns())
    }

    /// The fraction of reads that have succeeded or are still in flight.
    pub fn readable(&self) -> f64 {
        1.0 - ratio(self.unreadable + self.rejected, self.reads)
    }
}
