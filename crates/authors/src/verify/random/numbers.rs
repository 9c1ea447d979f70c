//! Reads numbers out of a verdict's sentences, as a person would.
//!
//! `verify` and the programs that it generates both compile this file.

/// A number as it was printed. A time is in seconds, whatever its unit was.
#[derive(Debug, PartialEq)]
pub(crate) struct Printed {
    pub(crate) value: f64,
    /// What its last digit is worth.
    pub(crate) digit: f64,
}

/// Units that belong to a number, and what they multiply it by.
const UNITS: [(&str, f64); 5] = [(" %", 1.0), (" ms", 1e-3), (" s", 1.0), (" min", 60.0), (" h", 3_600.0)];

/// The first number that stands in `text` where `pattern` has `{}`, which also stands for its unit: `p99 {};` finds 0.02 in `p99 20 ms; and`.
pub(crate) fn find(text: &str, pattern: &str) -> Option<Printed> {
    let (before, after) = pattern.split_once("{}")?;
    // Some units stand behind a narrow space.
    let text = text.replace('\u{202f}', " ");
    let begins = |at: &usize| {
        let so_far = &text[..*at];
        let within = so_far.ends_with(|c: char| c.is_ascii_alphanumeric() || ".,".contains(c));
        !within && so_far.trim_end_matches('$').ends_with(before)
    };
    let digits = text.match_indices(|c: char| c.is_ascii_digit()).map(|(at, _)| at);
    digits.filter(begins).find_map(|at| {
        let (printed, rest) = number(&text[at..])?;
        rest.starts_with(after).then_some(printed)
    })
}

/// The number that a text begins with, and what follows its unit.
fn number(text: &str) -> Option<(Printed, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit() && !".,".contains(c));
    let digits = text[..end.unwrap_or(text.len())].trim_end_matches(['.', ',']);
    let rest = &text[digits.len()..];
    let unit = UNITS.iter().find_map(|(unit, factor)| {
        let rest = rest.strip_prefix(unit)?;
        (!rest.starts_with(char::is_alphabetic)).then_some((rest, *factor))
    });
    let (rest, factor) = unit.unwrap_or((rest, 1.0));
    let value: f64 = digits.replace(',', "").parse().ok()?;
    let decimals = digits.split_once('.').map_or(0, |(_, decimals)| decimals.len());
    Some((
        Printed { value: factor * value, digit: factor / 10_f64.powi(decimals as i32) },
        rest,
    ))
}
