//! Sliding-window counters in a ring buffer.

use super::Merge;
use crate::{Time, ns};

/// Counts over a sliding window, which expires in `PARTS` equal buckets.
///
/// Requests and errors of the last 10 s, as a circuit breaker sees them:
///
/// ```
/// use sim::parts::Window;
/// use sim::secs;
/// #[derive(Clone, Copy, Debug, Default, PartialEq)]
/// struct Counts { requests: u32, errors: u32 }
/// sim::merge!(Counts { requests, errors });
///
/// let mut window: Window<Counts, 20> = Window::new(secs(10));
/// for second in 0..30 {
///     window.count(secs(second), |counts| counts.requests += 1);
/// }
/// window.count(secs(29), |counts| counts.errors += 1);
/// assert_eq!(window.sum(secs(29)), Counts { requests: 10, errors: 1 });
/// assert_eq!(window.sum(secs(34)), Counts { requests: 5, errors: 1 });
/// assert_eq!(window.sum(secs(300)), Counts::default());
/// ```
#[derive(Clone, Debug)]
pub struct Window<C, const PARTS: usize> {
    part: Time,
    parts: [C; PARTS],
    sum: C,
    /// Index of the current bucket since the start of the run.
    at: u64,
}

impl<C: Merge + Copy + Default, const PARTS: usize> Window<C, PARTS> {
    /// An empty window of this length.
    pub fn new(length: Time) -> Self {
        let part = (length / PARTS as u64).max(ns(1));
        Window { part, parts: [C::default(); PARTS], sum: C::default(), at: 0 }
    }

    /// The totals for the window ending at `now`.
    #[inline]
    pub fn sum(&mut self, now: Time) -> C {
        let at = now.as_ns() / self.part.as_ns();
        if at > self.at {
            self.forget(at);
        }
        self.sum
    }

    /// Updates the current bucket and the totals.
    #[inline]
    pub fn count(&mut self, now: Time, change: impl Fn(&mut C)) {
        self.sum(now);
        change(&mut self.parts[(self.at % PARTS as u64) as usize]);
        change(&mut self.sum);
    }

    fn forget(&mut self, at: u64) {
        for old in self.at + 1..=at.min(self.at + PARTS as u64) {
            self.parts[(old % PARTS as u64) as usize] = C::default();
        }
        self.at = at;
        self.sum = C::default();
        self.parts.iter().for_each(|part| self.sum.merge(part));
    }
}
