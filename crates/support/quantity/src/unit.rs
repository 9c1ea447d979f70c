//! Parses units and converts between those of the same dimension.

pub(crate) mod names;

use crate::nouns;
use crate::number::Expect;
use crate::text::{split_per, split_while};

/// What a unit measures. Each variant names its base unit.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Dimension {
    /// A plain number.
    Count,
    /// Seconds.
    Time,
    /// A fraction of 1. This includes ratios of times, such as clock drift in µs/s.
    Share,
    /// Bytes.
    Data,
    /// Watt-hours.
    Energy,
    /// Metres.
    Length,
    /// A multiple, as in 3×.
    Factor,
    /// A currency, identified by its symbol.
    Money(&'static str),
    /// A quotient, such as requests per second or dollars per GB.
    Per(Box<Dimension>, Box<Dimension>),
    /// Anything else, which is compatible only with the same words.
    Unknown(String),
}

/// A dimension and a scale. The scale is the fraction `times / over`, so that 1 ms is exactly a thousandth of 1 s.
#[derive(Clone, Debug, PartialEq)]
pub struct Unit {
    dimension: Dimension,
    times: f64,
    over: f64,
}

impl Unit {
    /// A fraction of 1, which is the unit of `1 in 20`.
    pub fn share() -> Self {
        Self { dimension: Dimension::Share, times: 1.0, over: 1.0 }
    }

    /// Parses a unit with an optional multiplier. An unknown unit converts only to itself.
    pub fn parse(text: &str) -> Self {
        let text = text.trim();
        if let Some(unit) = names::lookup(text) {
            return unit;
        }
        if let Some((multiplier, rest)) = names::multiplier(text) {
            let unit = Self::parse(rest);
            return Self { times: unit.times * multiplier, ..unit };
        }
        // In `$5 million`, the currency precedes the multiplier.
        if let Some((symbol, rest)) = text.split_once(' ')
            && let Some(Self { dimension: dimension @ Dimension::Money(_), .. }) = names::lookup(symbol)
            && names::multiplier(rest).is_some()
            && split_per(rest).is_none()
            && let multiplier = Self::parse(rest)
            && multiplier.is_count()
        {
            return Self { dimension, ..multiplier };
        }
        quotient(text).unwrap_or_else(|| {
            // `$ per GB and month` and `$/GB/month` are the same unit.
            let words = text.replace(" per ", " a ").replace(" and ", " a ").replace('/', " a ");
            Self { dimension: Dimension::Unknown(words), times: 1.0, over: 1.0 }
        })
    }

    /// Converts a value from this unit to another, or returns `None` if the dimensions differ.
    pub fn convert(&self, value: f64, to: &Self) -> Option<f64> {
        let (times, over) = (self.times * to.over, self.over * to.times);
        // Dividing by a whole number keeps the last digit that multiplying by its reciprocal would lose.
        let converted = if times >= over {
            value * (times / over)
        } else {
            value / (over / times)
        };
        (self.dimension == to.dimension).then_some(converted)
    }

    pub(crate) fn to_base(&self, value: f64) -> f64 {
        value * self.times / self.over
    }

    pub(crate) fn is_count(&self) -> bool {
        self.dimension == Dimension::Count
    }

    pub(crate) fn is_unknown(&self) -> bool {
        matches!(self.dimension, Dimension::Unknown(_))
    }

    /// How to read `1,200` or `1.200` in this unit. Counts and small units are rarely given to three decimal places.
    pub(crate) fn expectation(&self) -> Expect {
        let scale = self.to_base(1.0);
        match &self.dimension {
            Dimension::Share if scale == 0.01 => Expect::Decimals,
            Dimension::Count => Expect::Large,
            Dimension::Per(numerator, _) if **numerator == Dimension::Count => Expect::Large,
            Dimension::Time if scale < 1.0 => Expect::Large,
            Dimension::Data if scale < 1e6 => Expect::Large,
            _ => Expect::Either,
        }
    }
}

/// Parses `requests per 30 min`, `MB/s` or `$ a month`.
fn quotient(text: &str) -> Option<Unit> {
    let (numerator, denominator) = split_per(text)?;
    let (digits, name) = split_while(denominator, |c| c.is_ascii_digit() || c == '.');
    let count = match digits {
        "" => 1.0,
        digits => digits.parse::<f64>().ok().filter(|count| *count > 0.0)?,
    };
    let denominator = names::lookup(name.trim()).filter(|unit| !unit.is_count())?;
    let numerator = if nouns::is_counted_noun(numerator) {
        Unit::parse("")
    } else {
        Some(Unit::parse(numerator)).filter(|unit| !unit.is_unknown() && !unit.is_count())?
    };
    let dimension = match (numerator.dimension, denominator.dimension) {
        (Dimension::Time, Dimension::Time) => Dimension::Share,
        (above, below) => Dimension::Per(Box::new(above), Box::new(below)),
    };
    Some(Unit {
        dimension,
        times: numerator.times * denominator.over,
        over: numerator.over * denominator.times * count,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn convert(value: f64, from: &str, to: &str) -> Option<f64> {
        Unit::parse(from).convert(value, &Unit::parse(to))
    }

    #[test]
    fn converts_within_a_dimension() {
        for (value, from, to, expected) in [
            (180.0, "s", "ms", 180_000.0),
            (1.0, "h", "min", 60.0),
            (0.2, "s", "ms", 200.0),
            (100.0, "calls per 30 min", "per second", 100.0 / 1800.0),
            (400.0, "/s", "per minute", 24_000.0),
            (300.0, "requests/s", "per second", 300.0),
            (200.0, "µs/s", "ppm", 200.0),
            (1.0, "%", "ppm", 10_000.0),
            (1.0, "Gbit/s", "MB per second", 125.0),
            (2.0, "TB", "GB", 2000.0),
            (18_840.0, "km", "m", 18_840_000.0),
            (3.0, "x", "×", 3.0),
            (5.0, "$ a month", "$ a month", 5.0),
            (2.0, "$ a month", "$ a year", 24.0),
            (10.0, "MWh a month", "kWh a month", 10_000.0),
            (3.0, "years", "months", 36.0),
            (200.0, "µs a second", "µs/s", 200.0),
            (0.15, "$ a kWh", "$ a kWh", 0.15),
            (2.0, "° north", "° north", 2.0),
            (7.0, "", "", 7.0),
            (3.0, "million", "", 3e6),
            (3.0, "billion", "million", 3000.0),
            (10.0, "k/s", "per second", 10_000.0),
            (10.0, "M requests/s", "per second", 1e7),
            (5.0, "kreq/s", "per second", 5_000.0),
            (2.0, "kIOPS", "per second", 2_000.0),
            (5.0, "billion per day", "million per day", 5000.0),
            (1.0, "a day", "per year", 365.0),
            (6.0, "an hour", "per hour", 6.0),
            (1.0, "request every 10 s", "per minute", 6.0),
            (5.0, "times a day", "per day", 5.0),
            (3.0, "$ million a month", "$ a month", 3e6),
            (7.0, "USD per month", "$ a month", 7.0),
            (20.0, "$ per TB", "$ a GB", 0.02),
            (2.0, "$/GB/month", "$ a GB and month", 2.0),
            (1.0, "Gbps", "MB/s", 125.0),
            (77.0, "KB", "kB", 77.0),
            (5.0, "per cent", "%", 5.0),
        ] {
            assert_eq!(convert(value, from, to), Some(expected), "{value} {from} in {to}");
        }
    }

    #[test]
    fn does_not_convert_between_dimensions() {
        for (from, to) in [
            ("ms", "%"),
            ("", "ms"),
            ("%", ""),
            ("per second", "ms"),
            ("$", "€"),
            ("$ a month", "€ a month"),
            ("$ a month", "per month"),
            ("kWh a month", "kWh"),
            ("° north", "° east"),
            ("MB", "MB/s"),
            ("×", ""),
            ("km", "s"),
            ("GB files per day", "per day"),
            ("% per day", "per day"),
            ("€ per day", "per day"),
            ("requests per server per day", "per day"),
        ] {
            assert_eq!(convert(1.0, from, to), None, "{from} in {to}");
        }
    }
}
