//! The number that a learner types for a change.

use quantity::number::{parse_field, unambiguous};
use serde::Deserialize;

/// The unit and range of a change's number.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Number {
    /// `ms`, `s`, `%`, `requests/s`, or the plural of what is counted.
    pub unit: String,
    /// The lowest value allowed.
    pub min: f64,
    /// The highest value allowed.
    pub max: f64,
    /// Whether a higher value can only cost more, and never perform worse.
    #[serde(default)]
    pub capacity: bool,
    /// Dollars a month for each unit, if the system's own prices don't cover it.
    #[serde(default)]
    pub monthly: f64,
}

impl Number {
    /// Reads a value in any suitable unit. A bare number is in this one's.
    pub(crate) fn parse(&self, typed: &str) -> Result<f64, String> {
        let value = self.parse_quantity(typed).or_else(|why| {
            // Whatever a prediction's field accepts is valid here too.
            let value = parse_field(typed, &self.unit, self.max).ok();
            value
                .filter(|value| !self.is_count() || value.fract() == 0.0)
                .ok_or(why)
        })?;
        let value = self.round(value);
        if (self.min..=self.max).contains(&value) {
            Ok(value)
        } else {
            Err(format!("“{typed}” is out of range"))
        }
    }

    fn parse_quantity(&self, typed: &str) -> Result<f64, String> {
        let multipliers = ["k", "K", "thousand", "million"];
        let is_bare = typed.ends_with(char::is_numeric) || multipliers.iter().any(|word| typed.ends_with(word));
        let with_unit = if is_bare {
            self.with_unit(typed)
        } else {
            typed.to_owned()
        };
        Ok(match self.unit.as_str() {
            "ms" => 1_000.0 * quantity::seconds(&with_unit)?,
            "s" => quantity::seconds(&with_unit)?,
            "%" => 100.0 * quantity::fraction(&with_unit)?,
            "requests/s" => quantity::per_second(&with_unit)?,
            plural => {
                let nouns = [plural, self.singular()];
                quantity::count(
                    nouns
                        .iter()
                        .find_map(|noun| typed.strip_suffix(noun))
                        .unwrap_or(typed)
                        .trim(),
                )?
            }
        })
    }

    /// The allowed value that is nearest to `value`.
    pub fn nearest(&self, value: f64) -> f64 {
        self.round(value).clamp(self.min, self.max)
    }

    /// Such as "5 to 3,000 ms".
    pub(crate) fn range(&self) -> String {
        format!("{} to {}", grouped(self.min), self.in_prose(self.max))
    }

    /// Such as "1 replica" or "2,000 ms".
    pub(crate) fn in_prose(&self, value: f64) -> String {
        if self.is_count() && value == 1.0 {
            format!("1 {}", self.singular())
        } else {
            self.with_unit(&grouped(value))
        }
    }

    /// The value as an answer file has it: "4" or "2000 ms".
    pub(crate) fn in_answer(&self, value: f64) -> String {
        if self.is_count() {
            value.to_string()
        } else {
            self.with_unit(&unambiguous(value))
        }
    }

    /// The value as a system description has it.
    pub(crate) fn in_patch(&self, value: f64) -> toml::Value {
        if self.is_count() {
            (value as i64).into()
        } else {
            self.in_answer(value).into()
        }
    }

    /// What one step in the value is called.
    pub(crate) fn singular(&self) -> &str {
        match self.unit.as_str() {
            "%" => "1%",
            plural if self.is_count() => plural.strip_suffix('s').unwrap_or(plural),
            unit => unit,
        }
    }

    fn is_count(&self) -> bool {
        !["ms", "s", "%", "requests/s"].contains(&self.unit.as_str())
    }

    pub(crate) fn with_unit(&self, digits: &str) -> String {
        let space = if self.unit == "%" { "" } else { " " };
        format!("{digits}{space}{}", self.unit)
    }

    /// Also removes the error from converting units.
    fn round(&self, value: f64) -> f64 {
        let steps = if self.is_count() { 1.0 } else { 1_000.0 };
        // Adding zero turns −0 into 0.
        (value * steps).round() / steps + 0.0
    }
}

fn grouped(value: f64) -> String {
    let decimals = value.to_string().split_once('.').map_or(0, |(_, digits)| digits.len());
    figures::number(value, decimals, "")
}
