//! Advice for an answer whose numbers contain commas, which TOML takes for separators.

use super::{Interval, Scale};
use quantity::commas::{in_interval, in_number};

/// The advice when it is unclear which numbers were meant.
pub(super) const RULE: &str = "write decimals with a point, as in 1.5, and thousands without a comma, as in 1500";

/// Advice for the value at the start of `source`, with or without its brackets. `None` if commas aren't its problem.
pub(super) fn advice(source: &str, scale: Scale) -> Option<String> {
    let lines: Vec<&str> = source.lines().filter_map(|line| line.split('#').next()).collect();
    let value = lines.join(" ");
    let value = value.trim();
    let inside = value.split(']').next()?.trim_start_matches('[').trim();
    let max = if scale == Scale::Share { 100.0 } else { f64::INFINITY };
    if let Some(advice) = in_interval(inside, max) {
        let has_brackets = value.starts_with('[') && value.contains(']');
        let brackets = if has_brackets { "" } else { ", inside brackets" };
        return Some(advice + brackets);
    }
    // `120,200` is more likely to be an interval than a number.
    let is_interval = inside.split_once(',').is_some_and(|(low, high)| {
        let ends = low
            .parse()
            .ok()
            .zip(high.parse().ok())
            .filter(|_| !high.starts_with('0'));
        ends.is_some_and(|(low, high)| Interval { low, high }.check(scale).is_ok())
    });
    let advice = in_number(inside).filter(|_| !is_interval)?;
    Some(format!("{advice}, and give two numbers in brackets, low and high"))
}
