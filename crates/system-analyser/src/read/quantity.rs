//! Numbers with their units, as people say them. Each function gives the value, or what is wrong and how to write it.

use crate::description::{MONTH, Promise};
use judge::number::{doubt, typed};

/// A text's number, and the words after it.
fn split(text: &str) -> (&str, &str) {
    let text = text.trim();
    let of_a_number = |c: char| c.is_ascii_digit() || c.is_whitespace() || "+-.,'’_".contains(c);
    let (number, rest) = text.split_at(text.find(|c| !of_a_number(c)).unwrap_or(text.len()));
    (number.trim(), rest.trim())
}

/// The number, with "k" or "million" counted in, and the words after it.
fn amount<'a>(text: &'a str, example: &str) -> Result<(f64, &'a str), String> {
    let (number, rest) = split(text);
    if number.is_empty() {
        return Err(format!(
            "“{text}” does not start with a number; write it like \"{example}\""
        ));
    }
    let (word, after) = rest.split_at(rest.find(|c: char| !c.is_alphabetic()).unwrap_or(rest.len()));
    let (times, rest) = match word {
        "k" | "K" | "thousand" => (1e3, after.trim()),
        "M" | "million" => (1e6, after.trim()),
        "billion" => (1e9, after.trim()),
        _ => (1.0, rest),
    };
    Ok((typed(number)? * times, rest))
}

fn no_unit(text: &str, rest: &str, example: &str) -> String {
    let what = if rest.is_empty() {
        "has no unit"
    } else {
        "has an unrecognised unit"
    };
    format!("“{text}” {what}; write it like \"{example}\"")
}

fn seconds_in(unit: &str) -> Option<f64> {
    Some(match unit.to_lowercase().as_str() {
        "us" | "µs" | "μs" | "microsecond" | "microseconds" => 1e-6,
        "ms" | "millisecond" | "milliseconds" => 1e-3,
        "s" | "sec" | "second" | "seconds" => 1.0,
        "min" | "minute" | "minutes" => 60.0,
        "h" | "hour" | "hours" => 3_600.0,
        "day" | "days" => 86_400.0,
        "month" => MONTH,
        "year" => 12.0 * MONTH,
        _ => return None,
    })
}

/// What stands before and after "per", "a", "an" or "/".
fn per(words: &str) -> Option<(&str, &str)> {
    let (before, after) = words.rsplit_once('/').or_else(|| {
        let (before, after) = words.rsplit_once(char::is_whitespace)?;
        let before = before.trim_end();
        let (before, word) = before.rsplit_once(char::is_whitespace).unwrap_or(("", before));
        ["per", "a", "an"]
            .contains(&word.to_lowercase().as_str())
            .then_some((before, after))
    })?;
    Some((before.trim(), after.trim()))
}

pub(super) fn plain(text: &str) -> Result<f64, String> {
    match amount(text, "12")? {
        (value, "") => Ok(value),
        (_, rest) => Err(format!("“{text}” must be a plain number; remove “{rest}”")),
    }
}

pub(super) fn count(text: &str) -> Result<f64, String> {
    let value = plain(text)?;
    if value.fract() == 0.0 {
        Ok(value)
    } else {
        Err(format!("“{text}” is not a whole number"))
    }
}

pub(super) fn seconds(text: &str) -> Result<f64, String> {
    let (value, unit) = amount(text, "40 ms")?;
    Ok(value * seconds_in(unit).ok_or_else(|| no_unit(text, unit, "40 ms\", \"2 s\" or \"5 min"))?)
}

pub(super) fn share(text: &str) -> Result<f64, String> {
    match split(text) {
        (number, "%" | "percent" | "per cent") => per_cent(number),
        (_, rest) => Err(no_unit(text, rest, "99.9%")),
    }
}

fn per_cent(number: &str) -> Result<f64, String> {
    // Nobody means 99,999 per cent.
    Ok(typed(&doubt(number).map_or(number.into(), |[decimal, _]| decimal))? / 100.0)
}

pub(super) fn per_second(text: &str) -> Result<f64, String> {
    let example = "120 per second";
    let (value, rest) = amount(text, example)?;
    let span = match rest.to_lowercase().as_str() {
        "rps" | "qps" => Some(1.0),
        _ => per(rest).and_then(|(_, unit)| seconds_in(unit)),
    };
    Ok(value / span.ok_or_else(|| no_unit(text, rest, example))?)
}

fn bytes_in(unit: &str) -> Option<f64> {
    // A small b would be bits.
    let power = ["B", "kB", "MB", "GB", "TB"]
        .iter()
        .position(|known| *known == unit.replace("KB", "kB"))?;
    Some(libm::pow(1e3, power as f64))
}

pub(super) fn bytes(text: &str) -> Result<f64, String> {
    let (value, unit) = amount(text, "40 kB")?;
    Ok(value * bytes_in(unit).ok_or_else(|| no_unit(text, unit, "40 kB"))?)
}

/// What a price is for.
#[derive(Clone, Copy)]
pub(super) enum For {
    Month,
    Request,
    Byte,
}

/// A price, and its currency.
pub(super) fn price(text: &str, of: For) -> Result<(f64, String), String> {
    let example = match of {
        For::Month => "$95 a month",
        For::Request => "$0.002 per request",
        For::Byte => "$0.09 per GB",
    };
    let (sign, number) = text.split_at(text.find(|c: char| c.is_ascii_digit() || c == '-').unwrap_or(0));
    let (value, rest) = amount(number, example)?;
    let unknown =
        || format!("“{text}” must give an amount, a currency and a billing unit; write it like \"{example}\"");
    let (after, unit) = per(rest).ok_or_else(unknown)?;
    let times = match of {
        For::Month => seconds_in(unit).map(|span| MONTH / span),
        For::Request => ["request", "call"].contains(&unit).then_some(1.0),
        For::Byte => bytes_in(unit).map(f64::recip),
    };
    match (sign.trim(), after, times) {
        (currency, "", Some(times)) | ("", currency, Some(times)) if !currency.is_empty() => {
            Ok((value * times, currency.into()))
        }
        _ => Err(unknown()),
    }
}

/// "99 % within 800 ms", or "99 of 100 orders are answered within 800 ms".
pub(super) fn promise(text: &str) -> Result<Promise, String> {
    let unknown = || format!("“{text}” must give a percentage and a time; write it like \"99% within 800 ms\"");
    let (who, when) = text.rsplit_once("within").ok_or_else(unknown)?;
    let share = match split(who) {
        ("", _) => return Err(unknown()),
        (number, rest) if rest.starts_with('%') => per_cent(number)?,
        (number, rest) => {
            let all = rest
                .strip_prefix("of")
                .or(rest.strip_prefix("in"))
                .ok_or_else(unknown)?;
            // Nobody counts out of 1.000 whole.
            let whole = |number: &str| typed(&doubt(number).map_or(number.into(), |[_, whole]| whole));
            whole(number)? / whole(split(all).0)?
        }
    };
    Ok(Promise { share, within: seconds(when.trim().trim_end_matches('.'))? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quantity_is_read_as_people_say_it() {
        for text in ["1.5 s", "1,5s", "1500 ms", "1 500\u{a0}ms", "0.025 min", "1.5 Seconds"] {
            assert_eq!(seconds(text), Ok(1.5), "{text}");
        }
        for text in [
            "2000 per second",
            "2k/s",
            "2 000 orders a second",
            "7.2 million an hour",
            "2000 QPS",
        ] {
            assert_eq!(per_second(text), Ok(2_000.0), "{text}");
        }
        for text in ["73 € a month", "€73/month", "€ 876 per year"] {
            assert_eq!(price(text, For::Month), Ok((73.0, "€".into())), "{text}");
        }
        for text in ["99.9 % within 2 s", "999 of 1,000 orders are answered within 2 s."] {
            let Promise { share, within } = promise(text).unwrap();
            assert!((share - 0.999).abs() < 1e-12 && within == 2.0, "{text}");
        }
        assert!((share("99.999%").unwrap() - 0.999_99).abs() < 1e-12);
    }

    #[test]
    fn nothing_is_guessed() {
        assert!(seconds("40").unwrap_err().contains("has no unit"));
        assert!(seconds("5 m").unwrap_err().contains("unrecognised unit"));
        assert!(seconds("1,200 ms").unwrap_err().contains("could mean 1.2 or 1200"));
        assert!(share("0.9").unwrap_err().contains("has no unit"));
        assert!(bytes("40 kb").is_err() && count("2.5").is_err() && promise("fast").is_err());
        assert!(price("95 a month", For::Month).is_err() && price("95 $", For::Month).is_err());
    }
}
