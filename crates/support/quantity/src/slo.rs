//! Parses a latency service-level objective (SLO): a percentage or percentile, a comparison and a duration.

use crate::nouns::{self, listed};
use crate::text::{parse_as, split_while};
use crate::{fraction, seconds};

/// Ways to say "at most", in order of precedence. The last few also have other meanings, as in `99 in 100`.
const COMPARISONS: [&str; 13] = [
    "within",
    "<=",
    "≤",
    "<",
    " under ",
    " below ",
    " less than ",
    " faster than ",
    " at most ",
    "=",
    ":",
    " in ",
    " of ",
];

/// Words that would reverse the objective.
const NEGATIONS: &str = "not never fail fails slower longer exceed exceeds above";

/// A latency objective.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Slo {
    /// The fraction of requests that must complete in time.
    pub fraction: f64,
    /// The latency limit.
    pub seconds: f64,
}

impl Slo {
    /// Parses `99% within 800 ms`, `p99 < 500ms` or `999 of 1,000 orders are answered in under 2 s`.
    ///
    /// # Errors
    /// A part is missing or not understood, or the text has more than one objective.
    pub fn parse(text: &str) -> Result<Self, String> {
        parse_as("SLO", text, read)
    }
}

fn read(text: &str) -> Result<Slo, String> {
    const FORM: &str = "give one percentage and one time, such as \"99% within 800 ms\" or \"p99 < 800 ms\"";
    let lower = text.to_ascii_lowercase();
    let (subject, limit) = COMPARISONS
        .iter()
        .find_map(|word| {
            lower
                .rfind(word)
                .map(|at| (text[..at].trim(), text[at + word.len()..].trim()))
        })
        .ok_or(FORM)?;
    let (fraction, words) = percentile(subject).or_else(|| leading_fraction(subject)).ok_or(FORM)?;
    let words = words
        .trim_start()
        .trim_start_matches("or more")
        .trim_matches([' ', ',', ':']);
    if nouns::check_population(words).is_err()
        || words.contains(['>', '!'])
        || words.split(' ').any(|word| listed(NEGATIONS, word))
    {
        return Err(format!("“{words}” is not understood; {FORM}"));
    }
    Ok(Slo { fraction, seconds: seconds(limit.trim_end_matches('.'))? })
}

/// Scans `p99`, `p99.9`, `p999` or `99th percentile`.
fn percentile(text: &str) -> Option<(f64, &str)> {
    let short = text.strip_prefix(['p', 'P']);
    let (digits, rest) = split_while(short.unwrap_or(text), |c| c.is_ascii_digit() || c == '.');
    let rest = if short.is_some() {
        rest
    } else {
        rest.strip_prefix("th percentile")?
    };
    let percentage = match digits.strip_prefix("99") {
        Some(decimals) if !digits.contains('.') => format!("99.{decimals}"),
        _ => digits.into(),
    };
    Some((percentage.parse::<f64>().ok()? / 100.0, rest))
}

/// Scans the longest run of words that is a fraction, so that `999 of 1 thousand` keeps its multiplier.
fn leading_fraction(text: &str) -> Option<(f64, &str)> {
    let ends = text.match_indices([' ', '%']).map(|(at, _)| at + 1).chain([text.len()]);
    ends.rev()
        .find_map(|end| Some((fraction(&text[..end]).ok()?, &text[end..])))
}
