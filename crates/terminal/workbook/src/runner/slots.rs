//! A cap on the test processes of all pools, since `check --all` and the grader run one pool per CPU.

use std::sync::atomic::{AtomicUsize, Ordering};

/// Each process holds two pipes open, and macOS allows 256 file descriptors by default.
pub(super) static SLOTS: Slots = Slots::new(64);

pub(super) struct Slots {
    limit: usize,
    taken: AtomicUsize,
}

/// Permission to run one process. Dropping it frees the slot.
pub(super) struct Slot(&'static Slots);

impl Slots {
    pub(super) const fn new(limit: usize) -> Slots {
        Slots { limit, taken: AtomicUsize::new(0) }
    }

    /// Takes a slot if one is free. A pool that `is_idle` gets one anyway, so that other pools can't starve it.
    pub(super) fn take(&'static self, is_idle: bool) -> Option<Slot> {
        let add = |taken| (is_idle || taken < self.limit).then_some(taken + 1);
        let updated = self.taken.try_update(Ordering::Relaxed, Ordering::Relaxed, add);
        updated.ok().map(|_| Slot(self))
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.0.taken.fetch_sub(1, Ordering::Relaxed);
    }
}
