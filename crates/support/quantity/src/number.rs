//! Scans a number: its sign, digit groups, decimal separator and exponent.
//!
//! `theme/js/common/typed.js` implements [`parse_field`] for the browser. Both must pass `tests/cases.json`.

use crate::text::{normalise, split_while};

/// Characters that can only separate digit groups, unlike the comma and the point.
const SPACERS: [char; 4] = [' ', '_', '\'', '’'];

/// How to interpret commas and points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notation {
    /// A comma separates thousands and a point starts the decimals, as in the sources that the ledger quotes.
    English,
    /// Either can have either role, so `1,200` and `1.200` are ambiguous unless the unit settles it.
    International,
}

/// A number found at the start of a text.
pub(crate) struct Number<'a> {
    /// The value. If it is ambiguous, this is the reading with decimals.
    pub(crate) value: f64,
    /// The other reading of an ambiguous number: 1200 for `1.200`.
    pub(crate) grouped: Option<f64>,
    /// The decimal places written, adjusted for the exponent.
    pub(crate) decimals: usize,
    pub(crate) written: &'a str,
    pub(crate) rest: &'a str,
}

/// The readings of an ambiguous number that make sense in its context.
#[derive(Clone, Copy)]
pub(crate) enum Expect {
    /// Only decimals are possible, as in a percentage.
    Decimals,
    /// Decimals are usual, so a point is taken at face value. A comma remains ambiguous.
    Small,
    /// Thousands are usual, so a comma is taken at face value. A point remains ambiguous.
    Large,
    /// Both readings are plausible.
    Either,
}

impl Number<'_> {
    /// Returns the value, or an error with both readings if the context does not settle it.
    pub(crate) fn resolve(&self, expect: Expect) -> Result<f64, String> {
        match (self.grouped, expect, self.written.contains(',')) {
            (None, ..) | (_, Expect::Decimals, _) | (_, Expect::Small, false) => Ok(self.value),
            (Some(grouped), Expect::Large, true) => Ok(grouped),
            (Some(grouped), ..) => Err(format!(
                "“{}” could mean {} or {grouped}; write the one you mean",
                self.written,
                unambiguous(self.value)
            )),
        }
    }
}

/// Parses a number without a unit: `1200`, `1 200`, `1'200`, `1,200.5`, `1.200,5`, `0,125` or `1e3`.
///
/// # Errors
/// The text is not a number, or it has two readings, like `1,200`.
pub fn parse(text: &str) -> Result<f64, String> {
    parse_field(text, "", f64::INFINITY)
}

/// Parses the contents of a field that has a fixed `unit`, which the text may repeat.
///
/// `max` is only used to rule out one reading of an ambiguous number; the caller checks the range. It does not settle
/// a round number such as `1.000`, which probably means an out-of-range 1000, unless the field is a percentage.
///
/// # Errors
/// The text is not a number, has a different unit, or has two readings.
pub fn parse_field(text: &str, unit: &str, max: f64) -> Result<f64, String> {
    let clean = normalise(text);
    // The unit "1 in" precedes its number.
    let clean = clean
        .strip_prefix(unit)
        .filter(|_| unit.ends_with(" in"))
        .unwrap_or(&clean);
    let singular = unit.strip_suffix('s').filter(|stem| stem.len() >= 3).unwrap_or(unit);
    let number = scan(clean.trim_start(), Notation::International)
        .ok()
        .filter(|number| {
            ["", unit, singular]
                .iter()
                .any(|unit| unit.eq_ignore_ascii_case(number.rest.trim()))
        })
        .ok_or_else(|| format!("“{}” is not a number; write it like 1200 or 0.5", text.trim()))?;
    let only_decimals_fit = number.value <= max && number.grouped.is_some_and(|grouped| grouped > max);
    let settled = only_decimals_fit && (unit.contains('%') || !number.written.ends_with('0'));
    number.resolve(if settled { Expect::Decimals } else { Expect::Either })
}

/// Returns the decimal and the grouped reading of a number like `1.200`, or `None` if it is not ambiguous.
pub fn readings(text: &str) -> Option<[String; 2]> {
    let number = scan(text, Notation::International)
        .ok()
        .filter(|number| number.rest.is_empty())?;
    Some([unambiguous(number.value), number.grouped?.to_string()])
}

/// Formats a value so that it has only one reading: 1.125 becomes `1.1250`.
pub fn unambiguous(value: f64) -> String {
    let text = value.to_string();
    if is_ambiguous(text.trim_start_matches('-')) {
        text + "0"
    } else {
        text
    }
}

fn is_ambiguous(mantissa: &str) -> bool {
    let (first, rest) = leading_digits(mantissa);
    starts_groups(first) && rest.len() == 4 && rest.starts_with([',', '.']) && leading_digits(&rest[1..]).1.is_empty()
}

fn starts_groups(digits: &str) -> bool {
    (1..=3).contains(&digits.len()) && !digits.starts_with('0')
}

/// Scans the number at the start of a normalised text.
pub(crate) fn scan(text: &str, notation: Notation) -> Result<Number<'_>, String> {
    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    let (mantissa, mut rest) = split_mantissa(text.strip_prefix(['-', '+']).unwrap_or(text).trim_start());
    if !mantissa.contains(|c: char| c.is_ascii_digit()) {
        return Err(match split_while(text, |c| c != ' ' && !c.is_ascii_digit()).0 {
            "" => "write a number and its unit".into(),
            word => format!("“{word}” is not understood; write a number first, then its unit"),
        });
    }
    let (mut integer, fraction) = split_decimals(mantissa, notation)
        .ok_or("use commas to separate thousands and a point for decimals, as in \"1,234.5\"")?;
    let mut exponent = None;
    if let Some((power, after)) = power_of_ten(rest) {
        (exponent, rest) = (Some(power), after);
    } else if let Some((power, after)) = superscript(rest).filter(|_| mantissa == "10") {
        (integer, exponent, rest) = ("1".into(), Some(power), after);
    }
    let power = exponent.unwrap_or(0);
    let signed = |digits: String| digits.parse::<f64>().ok().filter(|v| v.is_finite()).map(|v| sign * v);
    let ambiguous = notation == Notation::International && exponent.is_none() && is_ambiguous(mantissa);
    Ok(Number {
        value: signed(format!("{integer}.{fraction}e{power}")).ok_or("the number is too large")?,
        grouped: signed(format!("{integer}{fraction}")).filter(|_| ambiguous),
        decimals: (fraction.len() as i64 - i64::from(power)).clamp(0, 20) as usize,
        written: &text[..text.len() - rest.len()],
        rest,
    })
}

fn leading_digits(text: &str) -> (&str, &str) {
    split_while(text, |c| c.is_ascii_digit())
}

/// Splits off the digits and their separators. A space belongs to the number only if three digits follow it.
fn split_mantissa(text: &str) -> (&str, &str) {
    let is_group = |after: &&str| {
        let (digits, next) = leading_digits(after);
        // In `100 512-byte reads`, 512 is part of the noun.
        digits.len() == 3 && !next.starts_with('-')
    };
    let mut rest = text;
    loop {
        rest = split_while(rest, |c| c.is_ascii_digit() || c == '.' || c == ',').1;
        match rest.strip_prefix(SPACERS).filter(is_group) {
            Some(after) => rest = after,
            None => return text.split_at(text.len() - rest.len()),
        }
    }
}

/// Returns the digits before and after the decimal separator, or `None` if the grouping is invalid.
fn split_decimals(mantissa: &str, notation: Notation) -> Option<(String, String)> {
    let english = notation == Notation::English;
    // The last comma or point is the decimal separator, unless it is repeated.
    let last = mantissa.chars().rfind(|c| *c == '.' || *c == ',' && !english);
    let (integer, fraction) = last
        .filter(|mark| english || mantissa.matches(*mark).count() == 1)
        .and_then(|mark| mantissa.split_once(mark))
        .unwrap_or((mantissa, ""));
    let (first, rest) = leading_digits(integer);
    if let Some(mark) = rest.chars().next() {
        // Indian grouping uses pairs before the last three digits: 12,00,000.
        let shortest = if mark == ',' && !english { 2 } else { 3 };
        let is_group = |group: &str| (shortest..=3).contains(&group.len()) && leading_digits(group).1.is_empty();
        if !starts_groups(first) || !rest.split(mark).skip(1).all(is_group) || rest.rsplit(mark).next()?.len() != 3 {
            return None;
        }
    }
    if fraction.contains([',', '.']) || fraction.find(SPACERS).is_some_and(|at| at != 3) {
        return None;
    }
    let digits = |text: &str| text.chars().filter(char::is_ascii_digit).collect();
    Some((digits(integer), digits(fraction)))
}

/// Scans `e6`, `× 10^6` or `x 10⁶`.
fn power_of_ten(text: &str) -> Option<(i32, &str)> {
    if let Some(exponent) = text.strip_prefix(['e', 'E']) {
        return signed_integer(exponent);
    }
    let ten = text.trim_start().strip_prefix(['×', 'x', '*', '·'])?.trim_start();
    superscript(ten.strip_prefix("10")?)
}

/// Scans `^6` or `⁶`.
fn superscript(text: &str) -> Option<(i32, &str)> {
    const RAISED: &str = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻";
    if let Some(exponent) = text.strip_prefix('^') {
        return signed_integer(exponent);
    }
    let (raised, rest) = split_while(text, |c| RAISED.contains(c));
    let lower = |c| {
        "0123456789-"
            .chars()
            .nth(RAISED.chars().position(|raised| raised == c)?)
    };
    Some((raised.chars().filter_map(lower).collect::<String>().parse().ok()?, rest))
}

fn signed_integer(text: &str) -> Option<(i32, &str)> {
    let (_, rest) = leading_digits(text.strip_prefix(['-', '+']).unwrap_or(text));
    Some((text[..text.len() - rest.len()].parse().ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn number(text: &str) -> Result<(f64, usize), String> {
        scan(&normalise(text), Notation::English).map(|number| (number.value, number.decimals))
    }

    #[test]
    fn scans_english_numbers() {
        for (text, value, digits) in [
            ("1,800", 1_800.0, 0),
            ("12,345,678.90", 12_345_678.9, 2),
            ("1 200", 1_200.0, 0),
            ("1'200", 1_200.0, 0),
            ("1_000_000", 1e6, 0),
            ("3.000", 3.0, 3),
            (".5", 0.5, 1),
            ("1e-4", 1e-4, 4),
            ("10^6", 1e6, 0),
            ("10⁶", 1e6, 0),
            ("10⁻³", 1e-3, 3),
            ("2.5 × 10^9", 2.5e9, 0),
            ("3x10⁶", 3e6, 0),
            ("−7", -7.0, 0),
        ] {
            let read = number(text).unwrap();
            assert_eq!((read.0, read.1), (value, digits), "{text}");
        }
    }

    #[test]
    fn english_notation_rejects_other_separators() {
        for text in [
            "1,5",
            "0,125",
            "0,250",
            "1.234,5",
            "1.234.567",
            "1234,567",
            "1,00",
            "1,2345",
            "12,34,567",
            "5.5.5",
            ",500",
        ] {
            assert!(number(text).unwrap_err().contains("as in \"1,234.5\""), "{text}");
        }
        for text in ["", "ms", "~5", ">5", "½", "."] {
            assert!(number(text).unwrap_err().contains("write a number"), "{text}");
        }
        assert!(number("1e999").unwrap_err().contains("too large"));
    }
}
