//! Formats percentages, counts and lists for verdicts and examples.

use judge::Percent;
use std::fmt::Display;

/// Formats a percentage with one decimal place.
pub fn percentage(value: Percent) -> String {
    // An empty sum is negative zero, and adding zero drops its sign.
    format!("{:.1}%", value.0 + 0.0)
}

/// Formats a fraction of 1 as a percentage with one decimal place.
pub fn fraction(value: f64) -> String {
    percentage(Percent::of(value))
}

/// Like [`percentage`], but with three decimal places if the value would otherwise look equal to its limit.
pub fn percentage_near_limit(value: Percent, limit: Percent) -> String {
    distinct_from_limit(value, limit, percentage, 3)
}

/// Formats `value` with `format`, or with `decimals` places if that would make it look equal to its limit.
pub fn distinct_from_limit(value: Percent, limit: Percent, format: fn(Percent) -> String, decimals: usize) -> String {
    if value != limit && format(value) == format(limit) {
        format!("{:.decimals$}%", value.0)
    } else {
        format(value)
    }
}

/// Formats the mean number of things per run, avoiding a fraction of one thing.
///
/// ```
/// let texts = [0.0, 0.2, 0.75, 2.5, 162.3].map(design_kit::format::mean_count);
/// assert_eq!(texts, ["0", "1 in 5 runs", "3 in 4 runs", "2.5 per run", "162 per run"]);
/// ```
pub fn mean_count(mean: f64) -> String {
    if mean <= 0.0 {
        return "0".into();
    }
    if mean >= 1.0 {
        return format!(
            "{} per run",
            figures::number(mean, usize::from(mean < 10.0 && mean.fract() != 0.0), "")
        );
    }
    let is_whole = |runs: &f64| ((mean * runs).round() - mean * runs).abs() < 1e-6;
    let runs = (2..1_000).map(f64::from).find(is_whole).unwrap_or(1_000.0);
    format!("{:.0} in {runs} runs", mean * runs)
}

/// Formats a count with grouped thousands: `1,450`.
pub fn grouped(count: u64) -> String {
    figures::number(count as f64, 0, "")
}

/// Formats a count and a noun that has a regular plural: `1 request` or `1,450 requests`.
pub fn counted(count: u64, noun: &str) -> String {
    format!("{} {noun}{}", grouped(count), if count == 1 { "" } else { "s" })
}

/// Joins items as a sentence does: `1, 2 and 3`.
pub fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    match items.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => items.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_and_lists_read_as_english() {
        assert_eq!(
            [0, 1, 1_450].map(|count| counted(count, "write")),
            ["0 writes", "1 write", "1,450 writes"]
        );
        assert_eq!(
            [0, 1, 2, 3].map(|last| list(1..=last)),
            ["", "1", "1 and 2", "1, 2 and 3"]
        );
    }

    #[test]
    fn zero_has_no_sign() {
        assert_eq!(percentage(Percent(-0.0)), "0.0%");
    }

    #[test]
    fn a_value_that_misses_its_limit_never_looks_equal_to_it() {
        let limit = Percent(99.5);
        assert_eq!(percentage_near_limit(Percent(99.48), limit), "99.480%");
        assert_eq!(percentage_near_limit(Percent(99.2), limit), "99.2%");
        assert_eq!(percentage_near_limit(limit, limit), "99.5%");
    }
}
