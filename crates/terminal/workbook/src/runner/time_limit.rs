//! One time limit for a series of processes, which doesn't count their waits for a CPU.
//!
//! A [`Watchdog`] follows a single process, and can't say how much time is left. So the limit is spent in short slices,
//! each timed on a process that is running then.

use judge::watchdog::Watchdog;
use std::time::Duration;

const SLICE: Duration = Duration::from_millis(200);

pub(super) struct TimeLimit {
    left: Duration,
    slice: Option<Watchdog>,
}

impl TimeLimit {
    pub(super) fn new(limit: Duration) -> TimeLimit {
        TimeLimit { left: limit, slice: None }
    }

    /// Call this often, with the ID of a running process. A long pause between calls counts as one slice.
    pub(super) fn has_expired(&mut self, process: u32) -> bool {
        if self.slice.take_if(|slice| slice.has_expired()).is_some() {
            self.left = self.left.saturating_sub(SLICE);
        }
        self.slice.get_or_insert_with(|| Watchdog::for_process(process, SLICE));
        self.left.is_zero()
    }
}
