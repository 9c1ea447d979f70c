//! Per-node clocks with a fixed offset and linear drift.

use crate::Time;
use serde::{Deserialize, Serialize};

/// A node's local clock: its initial offset from true time and its drift rate.
///
/// It starts at `ahead` and advances by 1 + `drift_ppm` / 10⁶ seconds per second. Only differences between nodes
/// matter, so model a clock that is behind by setting the others ahead.
///
/// ```
/// use sim::{Clock, ms, secs, us};
/// let fast = Clock { ahead: ms(5), drift_ppm: 200.0 };
/// assert_eq!(fast.read(secs(0)), ms(5));
/// assert_eq!(fast.read(secs(10)), secs(10) + ms(5) + ms(2)); // 200 µs gained in each second
/// assert_eq!(Clock::default().read(us(7)), us(7)); // true time
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Clock {
    /// The reading at the start of the run.
    pub ahead: Time,
    /// Microseconds gained in each second (parts per million); below 0 the clock runs slow.
    pub drift_ppm: f64,
}

/// Fixed-point scale for rates, which keeps readings exact and monotonic.
const ONE: u128 = 1_000_000_000_000;

impl Clock {
    /// Nanoseconds that the clock gains in 10¹² ns.
    ///
    /// # Panics
    /// If the clock would stop, run backwards or run more than a million times too fast.
    pub(crate) fn rate(self) -> u128 {
        let rate = libm::round(1e12 + self.drift_ppm * 1e6);
        assert!(
            (1.0..=1e18).contains(&rate),
            "a clock cannot drift by {} parts per million: it must run forwards, and at most a million times too fast",
            self.drift_ppm
        );
        rate as u128
    }

    /// Returns the reading at true time `now`, rounded down to a nanosecond.
    ///
    /// # Panics
    /// If the clock would not run forwards (a drift of −10⁶ parts per million or less), or a million times too fast.
    pub fn read(self, now: Time) -> Time {
        if self.drift_ppm == 0.0 {
            return self.ahead + now;
        }
        self.ahead + Time::from_ns_u128(u128::from(now.as_ns()) * self.rate() / ONE)
    }

    /// The first moment at which the clock has advanced by `after` since `now`.
    pub(crate) fn due(self, now: Time, after: Time) -> Time {
        if self.drift_ppm == 0.0 || after == Time::MAX {
            return now + after;
        }
        let rate = self.rate();
        let reading = u128::from(now.as_ns()) * rate / ONE + u128::from(after.as_ns());
        Time::from_ns_u128((reading * ONE).div_ceil(rate))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Stream, ms, ns, secs};

    #[test]
    fn timer_is_due_at_the_earliest_sufficient_reading() {
        let mut draw = Stream::new(1, 0);
        for drift_ppm in [-999_000.0, -300.5, -0.000_001, 0.0, 0.25, 200.0, 500_000.0, 3e6] {
            let clock = Clock { ahead: ms(3), drift_ppm };
            for _ in 0..200 {
                let (now, after) = (ns(draw.below(0, 1 << 42)), ns(draw.below(1, 1 << 36)));
                let (due, target) = (clock.due(now, after), clock.read(now) + after);
                assert!(clock.read(due) >= target, "{clock:?} at {now:?} after {after:?}");
                assert!(clock.read(due - ns(1)) < target, "{clock:?} at {now:?} after {after:?}");
            }
        }
    }

    #[test]
    fn clock_is_monotonic() {
        for drift_ppm in [-900_000.0, -0.1, 0.1, 1e6] {
            let clock = Clock { ahead: Time::ZERO, drift_ppm };
            let far = secs(3_600 * 24 * 365); // beyond what a float holds to the nanosecond
            let readings: Vec<Time> = (0..1_000).map(|n| clock.read(far + ns(n))).collect();
            assert!(readings.is_sorted(), "{clock:?}");
            assert!(clock.read(Time::MAX) >= readings[999]);
        }
    }

    #[test]
    fn infinite_timer_never_becomes_due() {
        for drift_ppm in [0.0, 50.0, -50.0] {
            assert_eq!(Clock { ahead: ms(1), drift_ppm }.due(secs(1), Time::MAX), Time::MAX);
        }
    }

    #[test]
    fn invalid_drift_panics() {
        let refused = |drift_ppm| std::panic::catch_unwind(|| Clock { ahead: Time::ZERO, drift_ppm }.rate()).is_err();
        assert!(refused(-1e6) && refused(-2e6) && refused(f64::NAN) && refused(f64::INFINITY) && refused(1e13));
        assert!(!refused(-999_999.0) && !refused(0.0) && !refused(1e12 - 1e7));
    }
}
