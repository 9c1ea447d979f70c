//! Formats percentages for verdicts.

use judge::Percent;

/// Formats a percentage with one decimal place.
pub fn percentage(value: Percent) -> String {
    format!("{:.1}%", value.0)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_that_misses_its_limit_never_looks_equal_to_it() {
        let limit = Percent(99.5);
        assert_eq!(percentage_near_limit(Percent(99.48), limit), "99.480%");
        assert_eq!(percentage_near_limit(Percent(99.2), limit), "99.2%");
        assert_eq!(percentage_near_limit(limit, limit), "99.5%");
    }
}
