//! Formats numbers for verdicts.

use judge::Percent;
use sim::{Time, ms};

/// Formats a percentage, with two decimal places below 10% and one otherwise.
pub(crate) fn percentage(value: Percent) -> String {
    format!("{:.*}%", if value.0 < 10.0 { 2 } else { 1 }, value.0)
}

/// Formats a fraction of 1 as a percentage.
pub(crate) fn fraction(value: f64) -> String {
    percentage(Percent::of(value))
}

/// Formats a latency, with two decimal places below 10 ms and one otherwise.
pub(crate) fn latency(time: Time) -> String {
    format!("{:.*} ms", if time < ms(10) { 2 } else { 1 }, time.as_ms())
}
