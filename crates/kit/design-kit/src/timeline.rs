//! Measurements over a run that keeps its counters in time slices of a fixed length.

use sim::Time;
use sim::parts::{Merge, slices_between};

/// Adds up the slices from `from` (inclusive) to `to` (exclusive). Each slice covers `slice_length`.
pub fn sum_between<T: Merge + Default>(slices: &[T], slice_length: Time, from: Time, to: Time) -> T {
    let mut sum = T::default();
    for slice in slices_between(slices, slice_length, from, to) {
        sum.merge(slice);
    }
    sum
}

/// The start and end of each sliding window that fits between `from` and `to`. One starts every `step`.
pub fn windows(from: Time, to: Time, length: Time, step: Time) -> impl Iterator<Item = (Time, Time)> {
    let starts = (0..).map(move |i| from + step * i);
    starts
        .map(move |start| (start, start + length))
        .take_while(move |(_, end)| *end <= to)
}

/// The time from the start of the first window until all remaining windows are healthy, or `None` if the last one is
/// unhealthy. `is_healthy` is given a window's start and end.
pub fn recovery_time(
    windows: impl IntoIterator<Item = (Time, Time)>,
    is_healthy: impl Fn(Time, Time) -> bool,
) -> Option<Time> {
    let mut first_start = None;
    let mut recovery = Some(Time::ZERO);
    for (start, end) in windows {
        let origin = *first_start.get_or_insert(start);
        if !is_healthy(start, end) {
            recovery = None;
        } else if recovery.is_none() {
            recovery = Some(start - origin);
        }
    }
    recovery
}

/// The end of the last slice that two runs have both completed, up to `end`. Partial slices can't be compared.
pub fn completed_until(now: [Time; 2], slice_length: Time, end: Time) -> Time {
    (slice_length * (now[0].min(now[1]).as_ns() / slice_length.as_ns())).min(end)
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{ms, secs};

    #[test]
    fn recovery_starts_with_the_first_window_after_the_last_unhealthy_one() {
        let with_failure_at = |failure: Time| {
            let windows = windows(secs(10), secs(20), secs(3), secs(1));
            recovery_time(windows, |start, end| !(start..end).contains(&failure))
        };
        assert_eq!(with_failure_at(secs(5)), Some(Time::ZERO));
        assert_eq!(with_failure_at(secs(14)), Some(secs(5)));
        assert_eq!(with_failure_at(secs(19)), None);
    }

    #[test]
    fn only_slices_that_both_runs_have_completed_count() {
        assert_eq!(completed_until([ms(4_200), ms(2_900)], secs(1), secs(10)), secs(2));
        assert_eq!(completed_until([secs(12), secs(11)], secs(1), secs(10)), secs(10));
    }
}
