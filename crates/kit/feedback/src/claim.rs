//! Reads the interval of a claim.

use judge::worksheet::{Interval, Scale};
use quantity::{Notation, Quantity};

/// A suffix such as ", in ms", or nothing if there is no unit.
pub fn in_unit(unit: &str) -> String {
    if unit.is_empty() {
        String::new()
    } else {
        format!(", in {unit}")
    }
}

/// Reads the two ends of an interval. Each may have a unit, and they may be written as in a worksheet: `[10, 20]`.
///
/// # Errors
/// An end is not a number in this unit, or the interval is reversed or too wide.
pub fn parse_interval(low: &str, high: &str, unit: &str, scale: Scale) -> Result<Interval, String> {
    let max = if scale == Scale::Share { 100.0 } else { f64::INFINITY };
    let parse = |text: &str| {
        let text = text.trim_matches(['[', ']']).trim_end_matches(',');
        quantity::number::parse_field(text, unit, max).or_else(|why| {
            let quantity = Quantity::parse(text, Notation::International).ok();
            let converted = quantity.filter(|q| !q.is_bare()).and_then(|q| q.value_in(unit));
            converted.ok_or_else(|| format!("{why}{}", in_unit(unit)))
        })
    };
    let interval = Interval { low: parse(low)?, high: parse(high)? };
    interval.check(scale)?;
    Ok(interval)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_interval_is_read_as_people_type_it() {
        for (low, high, unit, scale, expected) in [
            ("[10,", "20]", "ms", Scale::Ratio, (10.0, 20.0)),
            ("500ms", "2s", "ms", Scale::Ratio, (500.0, 2000.0)),
            ("62,5%", "80 %", "%", Scale::Share, (62.5, 80.0)),
        ] {
            let interval = parse_interval(low, high, unit, scale).unwrap();
            assert_eq!((interval.low, interval.high), expected, "{low} {high}");
        }
    }

    #[test]
    fn an_unusable_interval_is_rejected_with_its_cause() {
        for (low, high, cause) in [
            ("1", "11", "factor of ten"),
            ("20", "10", "smaller number first"),
            ("5%", "10%", "in ms"),
            ("1.000", "2.000", "1.000"),
        ] {
            let why = parse_interval(low, high, "ms", Scale::Ratio).unwrap_err();
            assert!(why.contains(cause), "{why}");
        }
    }
}
