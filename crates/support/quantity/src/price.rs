//! Parses a price: an amount, a currency and a billing unit.

use crate::nouns::{self, listed};
use crate::number::{Expect, Notation, scan};
use crate::text::{parse_as, split_per, split_while, strip_approximation};
use crate::unit::{Unit, names};

/// The billing unit to convert a price to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Billing {
    /// A month of 730 hours.
    Month,
    /// One request.
    Request,
    /// One byte.
    Byte,
}

/// A price per billing unit.
#[derive(Clone, Debug, PartialEq)]
pub struct Price {
    /// The amount.
    pub amount: f64,
    /// The currency as written. Any symbol or name is accepted, since currencies are never converted.
    pub currency: String,
}

impl Price {
    /// Parses `$1.008/hour`, `95 CHF a month`, `$0.09 per GB` or `$0.40 per million requests`.
    ///
    /// # Errors
    /// A part is missing or not understood, or the billing unit is of the wrong kind.
    pub fn parse(text: &str, billing: Billing) -> Result<Self, String> {
        let example = match billing {
            Billing::Month => "$95 a month",
            Billing::Request => "$0.002 per request",
            Billing::Byte => "$0.09 per GB",
        };
        parse_as("price", text, |text| read(strip_approximation(text), billing))
            .map_err(|why| format!("{why}. For example: \"{example}\""))
    }
}

fn read(text: &str, billing: Billing) -> Result<Price, String> {
    const INCOMPLETE: &str = "it must give an amount, a currency and a billing unit";
    let (prefix, _) = split_while(text, |c| !c.is_ascii_digit() && c != '-' && c != '+');
    // The point belongs to the amount in `$.10`, but to the currency in `Rs.10`.
    let prefix = prefix
        .strip_suffix(['.', ','])
        .filter(|p| !p.ends_with(char::is_alphabetic))
        .unwrap_or(prefix);
    let number = scan(&text[prefix.len()..], Notation::International)?;
    let (suffix, unit) = split_per(number.rest.trim()).ok_or(INCOMPLETE)?;
    let (word, after) = split_while(suffix, char::is_alphabetic);
    let (multiplier, suffix) = match names::multiplier(word) {
        Some((multiplier, "")) => (multiplier, after.trim()),
        _ => (1.0, suffix),
    };
    let currency = match (prefix.trim(), suffix) {
        ("", "") => return Err(INCOMPLETE.into()),
        (currency, "") | ("", currency) => currency,
        (_, extra) => return Err(format!("“{extra}” is not understood after the amount")),
    };
    if currency.contains(|c: char| c.is_numeric() || "<>≤≥±+-–%".contains(c)) {
        return Err(format!("“{currency}” is not a currency"));
    }
    nouns::check_after_number(currency.trim_matches(|c: char| !c.is_alphabetic()))?;
    let units = billed_units(unit, billing).ok_or_else(|| format!("“{unit}” is not a valid billing unit here"))?;
    // Hourly and usage prices are quoted to a tenth of a cent; monthly and annual prices run to thousands.
    let expect = match billing {
        _ if multiplier > 1.0 => Expect::Small,
        Billing::Month if units <= 1.0 => Expect::Large,
        Billing::Month if units < 730.0 => Expect::Either,
        _ => Expect::Small,
    };
    let amount = Some(number.resolve(expect)? * multiplier * units).filter(|amount| amount.is_finite());
    Ok(Price { amount: amount.ok_or("the amount is too large")?, currency: currency.into() })
}

/// How many of the quoted units, such as `hour` or `1,000 requests`, make up one `billing` unit.
fn billed_units(text: &str, billing: Billing) -> Option<f64> {
    let (count, name) = match scan(text, Notation::International) {
        Ok(number) => (
            number.resolve(Expect::Large).ok().filter(|count| *count > 0.0)?,
            number.rest.trim(),
        ),
        Err(_) => (1.0, text),
    };
    let units = match billing {
        Billing::Month => Unit::parse("month").convert(1.0, &Unit::parse(name))?,
        Billing::Byte => Unit::parse("B").convert(1.0, &Unit::parse(name))?,
        Billing::Request => {
            let (multiplier, noun) = names::multiplier(name).unwrap_or((1.0, name));
            let is_implied = noun.is_empty() && !text.is_empty();
            (is_implied || listed("request requests req call calls query queries", noun)).then_some(1.0 / multiplier)?
        }
    };
    Some(units / count)
}
