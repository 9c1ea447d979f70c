//! Formats numbers for verdicts and figures.

use figures::number;
use sim::Time;

/// A duration in hours.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub struct Hours(pub f64);

/// `hours(6)` is six hours.
pub fn hours(value: impl Into<f64>) -> Hours {
    Hours(value.into())
}

/// Formats hours with one decimal place.
pub fn hours_of(h: f64) -> String {
    number(h, 1, "h")
}

/// Formats a duration in seconds, with one decimal place.
pub fn seconds(t: Time) -> String {
    number(t.as_secs(), 1, "s")
}

/// Formats a number of writes.
pub fn writes(n: f64) -> String {
    number(n, 0, if n.round() == 1.0 { "write" } else { "writes" })
}

/// Formats a page latency in whole milliseconds, or says that no primary responded.
pub fn page_time(t: Option<Time>) -> String {
    t.map_or_else(|| "primary unreachable".into(), |t| number(t.as_ms(), 0, "ms"))
}
