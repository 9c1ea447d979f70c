//! Formats percentages for the lab and for verdicts.

use judge::Percent;

/// Formats a percentage, with two decimal places below 10% and one otherwise.
pub(crate) fn percentage(value: Percent) -> String {
    format!("{:.*}%", if value.0 < 10.0 { 2 } else { 1 }, value.0)
}

/// Formats a fraction of 1 as a percentage.
pub(crate) fn fraction(value: f64) -> String {
    percentage(Percent::of(value))
}
