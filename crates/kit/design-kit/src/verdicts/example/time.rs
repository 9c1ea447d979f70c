//! Formats the times and durations in an example.

use figures::number;
use sim::{Time, ms, secs};

/// Formats a duration for reading: `2.5 ms`, `1.25 s`, `41.3 s`, `4 min 10 s` or `24 h 2 min`.
pub fn duration(time: Time) -> String {
    let trimmed = |value: f64, decimals: usize, unit: &str| {
        let digits = number(value, decimals, "");
        let digits = if digits.contains('.') {
            digits.trim_end_matches('0').trim_end_matches('.')
        } else {
            &digits
        };
        format!("{digits}\u{202f}{unit}")
    };
    match time {
        Time::ZERO => trimmed(0.0, 0, "s"),
        _ if time < ms(10) => trimmed(time.as_ms(), 2, "ms"),
        _ if time < secs(1) => trimmed(time.as_ms(), usize::from(time < ms(100)), "ms"),
        _ if time < secs(10) => trimmed(time.as_secs(), 2, "s"),
        _ if time < secs(120) => trimmed(time.as_secs(), 1, "s"),
        _ => whole_units(time),
    }
}

/// Formats a time in its two largest units, rounding down so that it never seems to have reached a deadline early.
pub(super) fn whole_units(time: Time) -> String {
    let seconds = time.as_ns() / secs(1).as_ns();
    let parts = match seconds {
        0..120 => [(seconds, "s"), (0, "")],
        120..3_600 => [(seconds / 60, "min"), (seconds % 60, "s")],
        _ => [(seconds / 3_600, "h"), (seconds / 60 % 60, "min")],
    };
    let [first, second] = parts.map(|(count, unit)| number(count as f64, 0, unit));
    if parts[1].0 == 0 {
        first
    } else {
        format!("{first} {second}")
    }
}
