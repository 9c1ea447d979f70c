//! A run's measurements.

use design_kit::timeline;
pub use sim::parts::ratio;
use sim::parts::{slice_at, slices_between};
use sim::{Latencies, Time, secs};
use std::cmp::Reverse;

/// Length of a [`Slice`].
pub const SLICE: Time = secs(60);
/// The SLO for sending an invoice.
pub const INVOICE_SLO: Time = secs(2 * 3_600);
/// A notification counts as discarded early if it had at least this long left before it expired.
pub(crate) const EARLY_DISCARD: Time = secs(300);
/// The queue length at which a backlog counts as drained.
pub(crate) const DRAINED_LENGTH: u64 = 30;

/// Latencies are divided by this before they are recorded, because [`Latencies`] has a limited range.
const LATENCY_SCALE: u64 = 60;

/// The counters for one minute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slice {
    /// Notifications enqueued.
    pub notifications: u64,
    /// Of those, the notifications sent before they expired.
    pub on_time: u64,
    /// Of those enqueued, the notifications discarded at least 5 minutes before they would have expired.
    pub discarded_early: u64,
    /// Invoices enqueued.
    pub invoices: u64,
    /// Of those, the invoices sent within [`INVOICE_SLO`].
    pub invoices_within_slo: u64,
    /// Messages that the workers finished sending, whenever they were enqueued.
    pub sent: u64,
    /// Of those, the messages that had already expired.
    pub wasted: u64,
    /// The queue length at the end of the minute.
    pub queue_length: u64,
    /// Messages that had already expired when a worker took them from the oldest end of the queue.
    pub expired_oldest: u64,
    /// Messages that had already expired when a worker took them from the newest end.
    pub expired_newest: u64,
    /// Invoices discarded before they expired.
    pub lost_invoices: u64,
}

sim::merge!(Slice {
    notifications,
    on_time,
    discarded_early,
    invoices,
    invoices_within_slo,
    sent,
    wasted,
    queue_length,
    expired_oldest,
    expired_newest,
    lost_invoices
});

/// The measurements of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    /// The number of runs.
    pub runs: u64,
    /// The counters for each minute, summed over all runs.
    pub slices: Vec<Slice>,
    /// The scaled latency of the notifications from the measurement period that were sent, including late ones.
    pub(super) latencies: Latencies,
    /// The highest latency of any invoice from the measurement period that was sent.
    pub max_invoice_latency: Time,
    /// The shortest queue from which an invoice was discarded. It is reversed so that merging keeps the minimum.
    pub shortest_queue_at_loss: Option<Reverse<usize>>,
    /// The lowest age at which an invoice was discarded, reversed in the same way.
    pub youngest_lost_invoice: Option<Reverse<Time>>,
}

sim::merge!(Totals {
    runs, slices, latencies;
    largest max_invoice_latency, shortest_queue_at_loss, youngest_lost_invoice
});

impl Totals {
    pub(super) fn record_latency(&mut self, waited: Time) {
        self.latencies.record(waited / LATENCY_SCALE);
    }

    pub(super) fn record_lost_invoice(&mut self, now: Time, age: Time, queue_length: usize) {
        slice_at(&mut self.slices, SLICE, now).lost_invoices += 1;
        self.shortest_queue_at_loss = self.shortest_queue_at_loss.max(Some(Reverse(queue_length)));
        self.youngest_lost_invoice = self.youngest_lost_invoice.max(Some(Reverse(age)));
    }

    /// The latency at a quantile, for the notifications from the measurement period that were sent.
    pub fn latency(&self, quantile: f64) -> Time {
        self.latencies.quantile(quantile) * LATENCY_SCALE
    }

    /// The sum of the counters from `from` (inclusive) to `to` (exclusive).
    pub fn span(&self, from: Time, to: Time) -> Slice {
        timeline::sum_between(&self.slices, SLICE, from, to)
    }

    /// How long after `from` the queue is almost empty. `None` if that doesn't happen before `to`.
    pub fn drain_time(&self, from: Time, to: Time) -> Option<Time> {
        let minutes = slices_between(&self.slices, SLICE, from, to);
        let drained = minutes
            .iter()
            .position(|slice| slice.queue_length <= DRAINED_LENGTH * self.runs)?;
        Some(SLICE * drained as u64)
    }
}
