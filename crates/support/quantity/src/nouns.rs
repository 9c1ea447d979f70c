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

/// Names that look like quantities but never are.
const NAMES: &str = "HTTP/1.1 HTTP/2 HTTP/3 2xx 3xx 4xx 5xx 2FA k8s e2e A/B P2P M2M 2D 3D 3DS 3rd-party T-shirts \
                     B-tree P0 P1 P2 P3 P4 360p 480p 720p 1080p 1440p 2160p & + -";

/// Words that describe the noun in `4K streams`, but could be a quantity in `100 reads and 4K writes`.
const MODIFIERS: &str = "4K 8K 3G 4G 5G x86 double triple";

/// Words that a version or category follows: `TLS 1.3`, `SHA-256`, `tier 1`.
const LABELS: &str = "HTTP TLS OAuth SHA AES RSA UTF GPT H X tier level layer class type priority version";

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
    without_names(text).split_whitespace().try_for_each(check_word)
}

/// Like [`check`], for the requests that an SLO applies to: `of all 4K streams`, `of GET /cart requests`.
pub(crate) fn check_population(text: &str) -> Result<(), String> {
    let Some(population) = text.strip_prefix("of ") else {
        return check(text);
    };
    // A percentage is the same however many requests there are, so a modifier is harmless anywhere.
    let is_path = |word: &str| {
        word.strip_prefix('/')
            .is_some_and(|rest| rest.starts_with(char::is_alphabetic))
    };
    let words: Vec<_> = population
        .split(' ')
        .filter(|word| !is_path(word) && !listed(MODIFIERS, word))
        .collect();
    check(&words.join(" "))
}

/// Removes the names, versions and leading modifier, whose digits say what is counted rather than how many.
fn without_names(text: &str) -> String {
    let text = text.replace("third part", "third-part").replace("3rd part", "3rd-part");
    let words: Vec<_> = text.split_whitespace().collect();
    let is_name = |i: usize| {
        let word = words[i];
        let precedes_noun = words
            .get(i + 1)
            .is_some_and(|next| next.starts_with(char::is_alphabetic));
        let is_modifier = i == 0 && listed(MODIFIERS, word);
        // A longer number could be a count: `100 HTTP 200 HTTPS`.
        let is_category =
            i > 0 && listed(LABELS, words[i - 1]) && is_version(word) && word.split('.').all(|n| n.len() == 1);
        let is_versioned = word
            .split_once(['-', '.'])
            .is_some_and(|(label, version)| listed(LABELS, label) && is_version(version));
        listed(NAMES, word) || precedes_noun && (is_modifier || is_category || is_versioned)
    };
    let kept: Vec<_> = (0..words.len()).filter(|i| !is_name(*i)).map(|i| words[i]).collect();
    kept.join(" ")
}

fn is_version(text: &str) -> bool {
    text.split('.').all(|number| number.parse::<u16>().is_ok())
}

fn check_word(word: &str) -> Result<(), String> {
    // `4-KB reads` are a kind of request.
    let (digits, rest) = split_while(word, |c| c.is_ascii_digit());
    let name = rest.strip_prefix('-').filter(|_| !digits.is_empty()).unwrap_or(word);
    // `#hashtags`, `@mentions` and `.jpg uploads`.
    let name = name.strip_prefix(['#', '@', '.']).unwrap_or(name);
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
        && (matches!(text, "times" | "x" | "×") || !without_names(text).split([' ', '/', '(', ')', ',']).any(is_unit))
}
