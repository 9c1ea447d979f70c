//! Decides whether the words beside a number only say what is counted, and so can be skipped.
//!
//! Any noun is allowed, so this is a deny list: digits, operators, multipliers, number words and qualifiers.

use crate::text::split_while;
use crate::unit::names;

/// Each word's index is its value.
pub(crate) const NUMBER_WORDS: [&str; 13] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
];

/// Ambiguous abbreviations, and what to write instead.
const AMBIGUOUS: &[(&[&str], &str)] = &[
    (&["kb", "Kb"], "kbit or kB"),
    (&["mb", "Mb"], "Mbit or MB"),
    (&["gb", "Gb"], "Gbit or GB"),
    (&["tb", "Tb"], "Tbit or TB"),
    (&["m"], "million, min or metres"),
    (&["B", "b"], "billion or bytes"),
    (&["G", "g"], "billion or GB"),
    (&["T", "t"], "trillion or TB"),
    (&["MM", "mm"], "million"),
];

/// Informal, foreign or misspelt multipliers, as whole words and as fragments.
const MULTIPLIER_WORDS: &str = "mil mill mio mrd bil bln thou tsd grand kilo mega giga kk lac lacs cr mille mila";
const MULTIPLIER_FRAGMENTS: &str =
    "illio illia illon illón ilion iljo ilhõ illoi hundred thous dozen tausend lakh crore тыс млн 千 万 萬 億 亿 만";

/// Words that change the number wherever they appear, and those that do so directly after it.
const QUALIFIERS: &str =
    "plus minus half quarter third least most more fewer less tens twice double triple squared nines";
const LEADING_QUALIFIERS: &str = "to or up about than e + -";

/// Letters that turn the digits after them into a quantity (`x3`, `p99`) rather than part of a name (`S3`).
const NUMERIC_PREFIXES: &str = "e x p to or and";

/// Whether a space-separated list contains `word`, ignoring case.
pub(crate) fn listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|entry| entry.eq_ignore_ascii_case(word))
}

fn not_understood(word: &str) -> String {
    format!("“{word}” is not understood: write a single number and its unit, not a range or a second quantity")
}

/// Like [`check`], for the words that directly follow a number.
pub(crate) fn check_after_number(text: &str) -> Result<(), String> {
    match split_while(text, |c| c != ' ').0 {
        first if listed(LEADING_QUALIFIERS, first) => Err(not_understood(first)),
        _ => check(text),
    }
}

/// Returns an error that names the first word that could affect the value.
pub(crate) fn check(text: &str) -> Result<(), String> {
    text.replace("third part", "third-part")
        .split_whitespace()
        .try_for_each(check_word)
}

fn check_word(word: &str) -> Result<(), String> {
    // `4-KB reads` and `HTTP/2 calls` are kinds of request.
    let (digits, rest) = split_while(word, |c| c.is_ascii_digit());
    let name = rest.strip_prefix('-').filter(|_| !digits.is_empty()).unwrap_or(word);
    if listed(
        "HTTP/1.1 HTTP/2 HTTP/3 2xx 4xx 5xx 2FA k8s e2e A/B P2P 3D T-shirts & + -",
        word,
    ) {
        return Ok(());
    }
    let starts_like_a_word = name.starts_with(|c: char| c.is_alphabetic() || "°$€£¥₹%‰×(\"“'".contains(c));
    if !starts_like_a_word || listed(QUALIFIERS, word) || NUMBER_WORDS.iter().any(|n| n.eq_ignore_ascii_case(word)) {
        return Err(not_understood(word));
    }
    for part in name.split(|c: char| !c.is_alphanumeric()) {
        let (letters, digits) = split_while(part, |c| !c.is_numeric());
        let unscaled = letters.strip_prefix(['k', 'K', 'M']).unwrap_or(letters);
        if !digits.is_empty() && (unscaled.is_empty() || listed(NUMERIC_PREFIXES, unscaled)) {
            return Err(not_understood(word));
        }
        if let Some((_, instead)) = AMBIGUOUS.iter().find(|(names, _)| names.contains(&part)) {
            return Err(format!("“{part}” is ambiguous: write {instead}"));
        }
        let lower = letters.to_ascii_lowercase();
        if names::multiplier(letters).is_some()
            || listed(MULTIPLIER_WORDS, letters)
            || MULTIPLIER_FRAGMENTS.split(' ').any(|fragment| lower.contains(fragment))
        {
            return Err(format!(
                "“{word}” is not understood here: write a single number, in full or directly followed by thousand, \
                 million, billion or trillion"
            ));
        }
    }
    Ok(())
}

/// Whether the numerator of a rate only says what is counted.
pub(crate) fn is_counted_noun(text: &str) -> bool {
    // `5 bit flips a day` is a count, but `5 GB files a day` might not be.
    let is_unit = |word: &str| !matches!(word, "" | "bit" | "US") && names::lookup(word).is_some();
    // `requests/server per second` is not the total rate.
    let is_per_instance = text.split('/').skip(1).any(|word| {
        listed(
            "server machine host node instance pod core shard region user client",
            word.trim(),
        )
    });
    check_after_number(text).is_ok()
        && !is_per_instance
        // These could be thousands or millions of requests, but `kr` is also a currency.
        && !listed("kr mr", text)
        && (matches!(text, "times" | "x" | "×") || !text.split([' ', '/', '(', ')', ',']).any(is_unit))
}
