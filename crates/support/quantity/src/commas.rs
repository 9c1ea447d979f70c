//! Explains how to rewrite numbers that contain commas, for files in which a comma separates values.

use crate::number::{parse, readings, unambiguous};

/// The longest text that gets advice, in bytes. Every comma in it may be tried as the separator.
const MAX_LENGTH: usize = 200;
/// What people write between the two ends of an interval, in the order in which to try them.
const SEPARATORS: [&str; 6] = [";", ", ", " to ", "–", "-", " "];
/// Ends that are further apart than this factor are unlikely to be what an unspaced list means.
const WIDEST_GUESS: f64 = 100.0;

/// What a comma means.
#[derive(Clone, Copy, PartialEq)]
enum Comma {
    Thousands,
    Decimal,
}

/// Advice for one number that contains a comma: "write `1,000` as 1000". `None` for any other text.
pub fn in_number(text: &str) -> Option<String> {
    advice(&[text.trim()], f64::INFINITY)
}

/// Advice for a low and a high number, either of which contains a comma, as in `1,500, 2,500` or `0,5; 2`.
///
/// `max` only rules out thousands separators where the commas could also be decimal commas.
pub fn in_interval(text: &str, max: f64) -> Option<String> {
    let text = text.trim().trim_end_matches(',');
    if text.len() > MAX_LENGTH {
        return None;
    }
    let spaced = SEPARATORS.iter().find_map(|separator| {
        let (low, high) = text.split_once(separator)?;
        let ends = [low.trim(), high.trim()];
        let is_number = |end: &&str| parse(end).is_ok() || readings(end).is_some();
        ends.iter().all(is_number).then_some(ends)
    });
    advice(&spaced.or_else(|| split_unspaced(text))?, max)
}

/// Splits `12,500,20,000` at the comma that gives the narrowest interval.
fn split_unspaced(text: &str) -> Option<[&str; 2]> {
    let candidates = text.match_indices(',').filter_map(|(at, _)| {
        let ends = [&text[..at], &text[at + 1..]];
        // In `1,2,3`, nothing says which comma would be the decimal one.
        let decimals = || values(&ends, Comma::Decimal).filter(|_| ends.iter().all(|end| end.contains(',')));
        let values = values(&ends, Comma::Thousands).or_else(decimals)?;
        let factor = values[1] / values[0];
        (1.0..=WIDEST_GUESS).contains(&factor).then_some((factor, ends))
    });
    candidates.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, ends)| ends)
}

/// The numbers' values, if all of their commas can have this meaning.
fn values(numbers: &[&str], comma: Comma) -> Option<Vec<f64>> {
    let value = |number: &&str| {
        if !number.contains(',') {
            // TOML would reject `000`, and read `1.125` with a decimal point.
            let is_padded = number.starts_with('0') && number[1..].starts_with(|c: char| c.is_ascii_digit());
            return parse(number).ok().or(number.parse().ok()).filter(|_| !is_padded);
        }
        if let Some([decimal, grouped]) = readings(number) {
            return if comma == Comma::Decimal { decimal } else { grouped }.parse().ok();
        }
        let is_decimal = number.matches(',').count() == 1 && number.rfind(',') > number.rfind('.');
        parse(number).ok().filter(|_| is_decimal == (comma == Comma::Decimal))
    };
    numbers.iter().map(value).collect()
}

fn advice(numbers: &[&str], max: f64) -> Option<String> {
    let with_commas: Vec<usize> = (0..numbers.len()).filter(|&i| numbers[i].contains(',')).collect();
    if with_commas.is_empty() {
        return None;
    }
    let rewrites = |values: &[f64]| {
        let rewrite = |&i: &usize| format!("`{}` as {}", numbers[i], unambiguous(values[i]));
        with_commas.iter().map(rewrite).collect::<Vec<_>>().join(" and ")
    };
    let as_decimals = |values: &[f64]| format!("write decimals with a point: {}", rewrites(values));
    let as_thousands = |values: &[f64]| format!("write {}", rewrites(values));
    // Nobody writes 3 as 3,000.
    let is_round = numbers.iter().any(|number| number.ends_with(",000"));
    Some(
        match (values(numbers, Comma::Thousands), values(numbers, Comma::Decimal)) {
            (Some(thousands), Some(decimals)) if !is_round && decimals.is_sorted() => {
                if !thousands.is_sorted() || thousands.iter().any(|value| *value > max) {
                    return Some(as_decimals(&decimals));
                }
                let others: Vec<_> = with_commas.iter().map(|&i| unambiguous(decimals[i])).collect();
                format!(
                    "{}, or as {} if you meant decimals",
                    as_thousands(&thousands),
                    others.join(" and ")
                )
            }
            (Some(thousands), _) => as_thousands(&thousands),
            (None, Some(decimals)) => as_decimals(&decimals),
            (None, None) => return None,
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn interval(text: &str) -> Option<String> {
        in_interval(text, f64::INFINITY)
    }

    #[test]
    fn thousands_separators_are_removed() {
        let both = "`1,000` as 1000 and `2,000` as 2000";
        for (text, expected) in [
            ("1,000, 2,000", both),
            ("1,000,2,000,", both),
            ("1,000 2,000", both),
            ("1,000 - 2,000", both),
            ("1,000 to 2,000", both),
            ("500, 1,200", "`1,200` as 1200"),
            ("500,1,200", "`1,200` as 1200"),
            ("12,500,20,000", "`12,500` as 12500 and `20,000` as 20000"),
            ("900,000,1,200,000", "`900,000` as 900000 and `1,200,000` as 1200000"),
            ("1,000.5, 2000", "`1,000.5` as 1000.5"),
            (
                "30,00,000, 1,20,00,000",
                "`30,00,000` as 3000000 and `1,20,00,000` as 12000000",
            ),
        ] {
            assert_eq!(interval(text), Some(format!("write {expected}")), "{text}");
        }
    }

    #[test]
    fn decimal_commas_become_points() {
        for (text, expected) in [
            ("1,5, 2,5", "`1,5` as 1.5 and `2,5` as 2.5"),
            ("0,05,0,1", "`0,05` as 0.05 and `0,1` as 0.1"),
            ("0,125; 0,250", "`0,125` as 0.125 and `0,250` as 0.25"),
            ("0,5, 1,250", "`0,5` as 0.5 and `1,250` as 1.25"),
            ("1,250, 3", "`1,250` as 1.25"),
            ("1.000,5, 2000", "`1.000,5` as 1000.5"),
        ] {
            let expected = format!("write decimals with a point: {expected}");
            assert_eq!(interval(text), Some(expected), "{text}");
        }
    }

    #[test]
    fn both_readings_are_offered_unless_the_range_rules_one_out() {
        assert_eq!(
            interval("1,500, 2,500").unwrap(),
            "write `1,500` as 1500 and `2,500` as 2500, or as 1.5 and 2.5 if you meant decimals"
        );
        assert_eq!(
            in_interval("99,900, 99,990", 100.0).unwrap(),
            "write decimals with a point: `99,900` as 99.9 and `99,990` as 99.99"
        );
    }

    #[test]
    fn other_lists_get_no_guess() {
        for text in [
            "",
            "1, 2",
            "100,500",
            "1,2,3",
            "100, 200, 300",
            "3,000,000",
            "1,000 ms, 2,000 ms",
            "é,é",
        ] {
            assert_eq!(interval(text), None, "{text}");
        }
        assert_eq!(in_number("3,000,000").unwrap(), "write `3,000,000` as 3000000");
        assert_eq!(in_number("3000"), None);
    }
}
