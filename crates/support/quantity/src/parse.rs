//! Parses a number with any unit, including proportions, "nines" and compound durations.

use crate::nouns::{self, NUMBER_WORDS};
use crate::number::{Expect, Notation, Number, scan};
use crate::text::{parse_as, split_while};
use crate::unit::{Unit, names};

/// A number and its unit.
#[derive(Clone, Debug, PartialEq)]
pub struct Quantity {
    /// The number, in `unit`.
    pub value: f64,
    /// The unit, including any multiplier such as "million".
    pub unit: Unit,
    /// The unit as written, for printing another value in the same unit.
    pub unit_words: String,
    /// The number of decimal places written.
    pub digits: usize,
    /// The whole quantity as written: `24 h 11 min`.
    pub as_stated: String,
}

impl Quantity {
    /// Parses `1,800 ms`, `63%`, `1 in 10,000`, `3 nines`, `24 h 11 min`, `100 per 30 min`, `$5 million` or `3`.
    ///
    /// # Errors
    /// Names the part of the text that is not understood.
    pub fn parse(text: &str, notation: Notation) -> Result<Self, String> {
        parse_as("quantity", text, |text| Self::read(text, notation))
    }

    /// Converts the value to `unit`, or returns `None` if the dimensions differ.
    pub fn value_in(&self, unit: &str) -> Option<f64> {
        self.unit.convert(self.value, &Unit::parse(unit))
    }

    /// Converts `value` from `unit` to this quantity's unit, or returns `None` if the dimensions differ.
    pub fn from_unit(&self, value: f64, unit: &Unit) -> Option<f64> {
        unit.convert(value, &self.unit)
    }

    /// Whether the number was written without a unit or multiplier.
    pub fn is_bare(&self) -> bool {
        self.unit.is_count() && self.unit_words.is_empty()
    }

    /// Parses normalised text.
    pub(crate) fn read(text: &str, notation: Notation) -> Result<Self, String> {
        let new = |value, words: &str, digits| Self {
            value,
            unit: Unit::parse(words),
            unit_words: words.into(),
            digits,
            as_stated: text.into(),
        };
        if let Some(percentage) = nines(text)? {
            let number = scan(&percentage, Notation::English)?;
            return Ok(new(number.value, "%", number.decimals));
        }
        let (currency, amount) = names::leading_currency(text).unwrap_or(("", text));
        let number = scan(amount, notation)?;
        let words = format!("{currency} {}", number.rest.trim());
        let words = words.trim();
        let quantity = new(number.value, words, number.decimals);
        if quantity.unit.is_unknown() {
            if let Some(total) = ["in ", "out of ", "of "]
                .iter()
                .find_map(|word| words.strip_prefix(word))
            {
                return Ok(Self { unit: Unit::share(), ..new(proportion(&number, total, notation)?, "", 0) });
            }
            if let Some((value, unit)) = compound_duration(text, notation) {
                return Ok(new(value, unit, 0));
            }
            let unknown = names::multiplier(words).map_or(words, |(_, rest)| rest);
            nouns::check_after_number(unknown)?;
            if unknown == words && number.rest.starts_with(char::is_alphabetic) {
                return Err(format!("“{words}” is an unrecognised unit"));
            }
        }
        // `1.250 million` is usual and `1,250 million` is not, whatever the unit.
        let expect = names::multiplier(number.rest.trim()).map_or(quantity.unit.expectation(), |_| Expect::Small);
        let value = number.resolve(expect)?;
        Ok(Self { value, digits: if value == number.value { number.decimals } else { 0 }, ..quantity })
    }
}

/// Expands `3 nines` or `three 9s` to `99.9`. Returns `None` for any other form.
fn nines(text: &str) -> Result<Option<String>, String> {
    let text = text.to_ascii_lowercase();
    let Some(count) = [" nines", "-nines", " nine", " 9s", " 9's"]
        .iter()
        .find_map(|end| text.strip_suffix(end))
    else {
        return Ok(None);
    };
    match NUMBER_WORDS
        .iter()
        .position(|word| *word == count)
        .or(count.parse().ok())
    {
        Some(1) => Ok(Some("90".into())),
        Some(count @ 2..=15) => Ok(Some(format!("99.{}", "9".repeat(count - 2)))),
        // "3.5 nines" means 99.95% to some people and 99.968% to others.
        _ => Err("give a whole number of nines from 1 to 15, or a percentage such as \"99.95%\"".into()),
    }
}

/// Evaluates `999 of 1,000`. Both numbers are counts, so a separator groups thousands wherever that is possible.
fn proportion(part: &Number<'_>, total: &str, notation: Notation) -> Result<f64, String> {
    let total = scan(total, notation)?;
    let total = match total.rest.trim() {
        "" => Some(total.grouped.unwrap_or(total.value)),
        multiplier => Unit::parse(multiplier).convert(total.resolve(Expect::Small)?, &Unit::parse("")),
    };
    let total = total.filter(|total| *total > 0.0);
    let share = total.map(|total| part.grouped.filter(|part| *part <= total).unwrap_or(part.value) / total);
    share
        .filter(|share| share.is_finite())
        .ok_or_else(|| "write a proportion in the form “1 in 10,000”".into())
}

/// Adds up `24 h 11 min` in its last unit. The units must get smaller, so `100 ms 200 ms` is not a sum.
fn compound_duration(text: &str, notation: Notation) -> Option<(f64, &str)> {
    let second = Unit::parse("s");
    let (mut rest, mut seconds, mut previous) = (text, 0.0, f64::INFINITY);
    while rest.starts_with(|c: char| c.is_ascii_digit()) {
        let number = scan(rest, notation).ok()?;
        let (name, after) = split_while(number.rest.trim_start(), char::is_alphabetic);
        let unit = Unit::parse(name);
        previous = unit.convert(1.0, &second).filter(|length| *length < previous)?;
        seconds += unit.convert(number.resolve(Expect::Either).ok()?, &second)?;
        rest = after.trim_start();
        if rest.is_empty() {
            return Some((second.convert(seconds, &unit).filter(|sum| sum.is_finite())?, name));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(text: &str, unit: &str) -> f64 {
        let q = Quantity::parse(text, Notation::English).unwrap();
        q.unit
            .convert(q.value, &Unit::parse(unit))
            .unwrap_or_else(|| panic!("{text} is not in {unit}"))
    }

    #[test]
    fn parses_published_forms() {
        assert_eq!(of("1,800 ms", "s"), 1.8);
        assert_eq!(of("63 %", "%"), 63.0);
        assert_eq!(of("63%", "%"), 63.0);
        assert!((of("1 in 10,000", "%") - 0.01).abs() < 1e-15);
        assert_eq!(of("24 h 11 min", "min"), 1451.0);
        assert_eq!(of("1 h 30 min 30 s", "s"), 5430.0);
        assert_eq!(of("100 per 30 min", "per hour"), 200.0);
        assert_eq!(of("300 queries/s", "per second"), 300.0);
        assert_eq!(of("1e-4", ""), 1e-4);
        assert_eq!(of("-3.5 ms", "ms"), -3.5);
        assert_eq!(of("100ms", "ms"), 100.0);
        assert_eq!(of("2.5e3 s", "s"), 2500.0);
        assert_eq!(of("45,978", ""), 45_978.0);
        assert_eq!(of("$278,000", "$"), 278_000.0);
        assert_eq!(of("$7,700 a month", "$ a month"), 7700.0);
    }

    #[test]
    fn applies_multipliers() {
        assert_eq!(of("100 billion per day", "per day"), 1e11);
        assert_eq!(of("10k/s", "per second"), 10_000.0);
        assert_eq!(of("10M requests/s", "per second"), 1e7);
        assert_eq!(of("3 million", ""), 3e6);
        assert_eq!(of("2.5 bn", ""), 2.5e9);
        assert_eq!(of("3 × 10⁶ requests a day", "per day"), 3e6);
        assert_eq!(of("1 200 queries/s", "per second"), 1_200.0);
        assert_eq!(of("$5 million a month", "$ a month"), 5e6);
        assert_eq!(of("US$ 1.2bn", "$"), 1.2e9);
        assert_eq!(of("€20k", "€"), 20_000.0);
        assert!((of("1 in 10 million", "ppm") - 0.1).abs() < 1e-15);
        assert_eq!(of("3 out of 4", "%"), 75.0);
        // The counted noun can be a phrase.
        assert_eq!(of("5 HTTP/2 calls at peak per second", "per second"), 5.0);
        assert_eq!(of("100 4-KB reads/s", "per second"), 100.0);
    }

    #[test]
    fn errors_name_the_unparsed_part() {
        for (text, named) in [
            ("", "write a number and its unit"),
            ("ms", "write a number"),
            ("about 3", "write a number"),
            ("5foo", "“foo” is an unrecognised unit"),
            ("~5 per second", "“~” is not understood"),
            (">5 ms", "“>” is not understood"),
            ("½ per second", "“½” is not understood"),
            ("1,5 per second", "use commas to separate thousands"),
            ("10-20 per second", "“-20” is not understood"),
            ("10–20 ms", "“–20” is not understood"),
            ("10 to 20 per second", "“to” is not understood"),
            ("5 or more requests per second", "“or” is not understood"),
            ("5 ± 2 per second", "“±” is not understood"),
            ("5+ per second", "“+” is not understood"),
            ("1/2 per second", "“/2” is not understood"),
            ("2 and a half per second", "“half” is not understood"),
            ("10 Millionen per day", "“Millionen” is not understood"),
            ("10 requests thousand per day", "“thousand” is not understood"),
            ("24 h 11 min per year", "“11” is not understood"),
            ("10 Gb/s", "write Gbit or GB"),
            ("5m requests per day", "write million, min or metres"),
            ("2 h 3 %", "“3” is not understood"),
            ("1 in 0", "write a proportion in the form"),
            ("1 in x", "write a number"),
            ("1 in 5 ms", "write a proportion in the form"),
            (&"1".repeat(5_000), "longer than 120 characters"),
        ] {
            let e = Quantity::parse(text, Notation::English).unwrap_err();
            assert!(
                e.contains("is not a valid quantity") && e.contains(named) && e.len() < 300,
                "{text}: {e}"
            );
        }
    }
}
