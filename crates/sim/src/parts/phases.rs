//! Splits a run into phases that are measured separately.

use crate::Time;

/// The end times of consecutive phases, such as "before the fault" and "during the fault".
///
/// A 300 ms disk operation starts 100 ms before a phase ends:
///
/// ```
/// use sim::parts::Phases;
/// use sim::{Time, ms, secs};
/// let phases = Phases(vec![secs(1), secs(5)]);
/// assert_eq!([ms(900), secs(1), secs(7)].map(|at| phases.of(at)), [0, 1, 2]);
/// let mut busy = [Time::ZERO; 2];
/// phases.split(ms(900), ms(300), |phase, time| busy[phase] += time);
/// assert_eq!(busy, [ms(100), ms(200)]);
/// assert_eq!([0, 1].map(|phase| phases.length(phase, secs(3))), [secs(1), secs(2)]);
/// ```
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phases(pub Vec<Time>);

impl Phases {
    /// The index of the phase containing `at`, or the number of phases if it is after the last.
    pub fn of(&self, at: Time) -> usize {
        self.0.iter().position(|end| at < *end).unwrap_or(self.0.len())
    }

    /// Calls `book` with each phase that an interval overlaps, and the length of the overlap.
    pub fn split(&self, from: Time, lasting: Time, mut book: impl FnMut(usize, Time)) {
        let (mut at, mut left) = (from, lasting);
        for (phase, end) in self.0.iter().enumerate() {
            if at < *end && left > Time::ZERO {
                let here = left.min(*end - at);
                book(phase, here);
                at += here;
                left -= here;
            }
        }
    }

    /// How long a phase has lasted so far.
    pub fn length(&self, phase: usize, now: Time) -> Time {
        let begin = phase.checked_sub(1).map_or(Time::ZERO, |before| self.0[before]);
        self.0[phase].min(now) - begin
    }
}
