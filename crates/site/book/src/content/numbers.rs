//! Parses `numbers.toml`: orders of magnitude that every designer should know, each with a year and a source.

use crate::support::data;
use crate::support::finding::{Finding, Findings};
use serde::Deserialize;
use std::path::Path;

/// The file's name.
pub(crate) const FILE: &str = "numbers.toml";

/// A category of numbers, in display order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Group {
    /// Latencies.
    Latency,
    /// Rates.
    Throughput,
    /// Sizes in bytes.
    Size,
    /// Failure rates and durations.
    Failure,
    /// Human response times.
    People,
    /// Prices.
    Price,
}

impl Group {
    /// All of them, in order.
    pub(crate) const ALL: [Group; 6] = [
        Group::Latency,
        Group::Throughput,
        Group::Size,
        Group::Failure,
        Group::People,
        Group::Price,
    ];

    /// Its heading.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Group::Latency => "Latency",
            Group::Throughput => "Throughput",
            Group::Size => "Sizes",
            Group::Failure => "Failures",
            Group::People => "People and deployments",
            Group::Price => "Prices",
        }
    }
}

/// Where the number was verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Provenance {
    /// In the source itself.
    Primary,
    /// In a secondary source.
    Quoted,
}

/// One number.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Number {
    /// A unique key.
    pub key: String,
    /// The category.
    pub group: Group,
    /// The description.
    pub what: String,
    /// The value, in `unit`; none where the source gives a range.
    pub value: Option<f64>,
    /// The low end of a range, in `unit`.
    pub low: Option<f64>,
    /// The high end of a range, in `unit`.
    pub high: Option<f64>,
    /// Its unit.
    pub unit: String,
    /// Year of the measurement, or of the publication.
    pub year: u32,
    /// Key of `sources.toml`.
    pub source: String,
    /// Section, table or page.
    pub place: String,
    /// Where it was verified.
    pub seen: Provenance,
    /// Designs (`07`) and building blocks (their slug) that use it.
    pub used: Vec<String>,
    /// A caveat.
    pub note: Option<String>,
}

impl Number {
    fn check(&self) -> Result<(), String> {
        if self.key.is_empty()
            || !self
                .key
                .chars()
                .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_')
        {
            return Err(format!(
                "the key “{}” must be in snake_case, because it is used as the row’s anchor",
                self.key
            ));
        }
        let sound = |x: f64| x.is_finite() && x > 0.0;
        let held = match (self.value, self.low, self.high) {
            (Some(value), None, None) => sound(value),
            (None, Some(low), Some(high)) => sound(low) && sound(high) && low < high,
            _ => false,
        };
        if held {
            return Ok(());
        }
        Err(format!(
            "number “{}”: set a positive `value`, or positive `low` and `high` with low below high",
            self.key
        ))
    }

    /// The value or the range, with its unit.
    pub(crate) fn text(&self) -> String {
        let plain = |x: f64| {
            let digits = (0..6).find(|d| format!("{x:.*}", *d).parse() == Ok(x)).unwrap_or(6);
            figures::number(x, digits, "")
        };
        match (self.value, self.low, self.high) {
            (Some(value), ..) => with_unit(&plain(value), &self.unit),
            (None, low, high) => {
                let [low, high] = [low, high].map(|end| plain(end.unwrap_or_default()));
                with_unit(&format!("{low} to {high}"), &self.unit)
            }
        }
    }
}

/// Appends a unit to a formatted number, with no space before `%` or `×`.
pub(crate) fn with_unit(number: &str, unit: &str) -> String {
    let space = if unit.starts_with(['%', '×']) { "" } else { " " };
    format!("{number}{space}{unit}")
}

/// Loads the numbers in file order. The file is optional.
///
/// # Errors
/// Fails if it is unreadable or invalid.
pub(crate) fn load(root: &Path) -> Result<Vec<Number>, Findings> {
    data::load(root, FILE, parse)
}

fn parse(text: &str) -> Result<Vec<Number>, Findings> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct File {
        number: Vec<Number>,
    }
    let file: File = toml::from_str(text).map_err(|e| Finding::in_toml(FILE, text, &e))?;
    let numbers = file.number;
    let mut all = Findings::default();
    for (i, number) in numbers.iter().enumerate() {
        if numbers[..i].iter().any(|earlier| earlier.key == number.key) {
            all.push(Finding::of(FILE, format!("two numbers have the key “{}”", number.key)));
        }
        if let Err(what) = number.check() {
            all.push(Finding::of(FILE, what));
        }
    }
    all.into_result()?;
    Ok(numbers)
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE: &str = "[[number]]\nkey = \"x\"\ngroup = \"size\"\nwhat = \"W\"\nvalue = 0.025\nunit = \"GB\"\nyear = 2013\nsource = \"s\"\nplace = \"p\"\nseen = \"primary\"\nused = []\n";

    #[test]
    fn a_number_is_printed_with_as_many_digits_as_it_was_given() {
        assert_eq!(parse(ONE).unwrap()[0].text(), "0.025 GB");
        let range = ONE.replace("value = 0.025", "low = 3000\nhigh = 14500.5");
        assert_eq!(parse(&range).unwrap()[0].text(), "3,000 to 14,500.5 GB");
        assert_eq!(
            parse(&ONE.replace("GB", "% a year")).unwrap()[0].text(),
            "0.025% a year"
        );
    }

    #[test]
    fn invalid_entries_are_reported() {
        let errors = |text: &str| parse(text).unwrap_err().to_string();
        assert!(errors(&ONE.replace("0.025", "-1")).contains("number “x”: set a positive `value`"));
        assert!(errors(&ONE.replace("value = 0.025", "low = 3\nhigh = 2")).contains("low below high"));
        assert!(errors(&ONE.replace("\"x\"", "\"a b\"")).contains("“a b” must be in snake_case"));
        assert!(errors(&format!("{ONE}{ONE}")).contains("two numbers have the key “x”"));
        assert!(
            errors(&ONE.replace("size", "sise")).starts_with("numbers.toml:3:"),
            "{}",
            errors(&ONE.replace("size", "sise"))
        );
    }
}
