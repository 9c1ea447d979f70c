//! Line-breaking rules that keep numbers with their units, and display width.

use unicode_width::UnicodeWidthStr;

/// Splits text into unbreakable chunks: words, numbers with their units, and options with their values.
pub(crate) fn chunks(text: &str) -> Vec<String> {
    let breaks = |c: char| c.is_whitespace() && !matches!(c, '\u{a0}' | '\u{202f}');
    let mut out: Vec<String> = Vec::new();
    let mut words = text.split(breaks).filter(|w| !w.is_empty()).peekable();
    while let Some(word) = words.next() {
        let mut chunk = word.to_owned();
        if word.starts_with("--") && words.peek().is_some_and(|next| !next.starts_with('-')) {
            // A command-line option and its value.
            chunk = format!("{chunk} {}", words.next().unwrap_or_default());
        } else if is_number(word) && words.peek().is_some_and(|next| is_unit(next)) {
            let unit = words.next().unwrap_or_default();
            chunk = format!("{chunk} {unit}");
            // `200 per s`
            if unit == "per"
                && let Some(each) = words.next()
            {
                chunk = format!("{chunk} {each}");
            }
        }
        out.push(chunk);
    }
    out
}

/// Joins numbers to their units with no-break spaces, for text that is wrapped elsewhere.
pub fn bind_units(text: &str) -> String {
    let chunks = chunks(text);
    let whole: Vec<String> = chunks.iter().map(|p| p.replace(' ', "\u{a0}")).collect();
    whole.join(" ")
}

/// `1,200`, `0.25`, `–3`, `(38`, `[10`: something that a unit may follow.
fn is_number(word: &str) -> bool {
    let bare = word.trim_start_matches([
        '(', '[', '“', '"', '-', '–', '−', '+', '±', '≤', '≥', '<', '>', '~', '≈',
    ]);
    bare.starts_with(|c: char| c.is_ascii_digit())
        && bare.ends_with(|c: char| c.is_ascii_digit())
        && bare.chars().all(|c| c.is_ascii_digit() || ",.'’/–-".contains(c))
}

/// Whether a word could be a unit or a counted noun: `ms`, `%`, `µs,`, `attempts`.
fn is_unit(word: &str) -> bool {
    let bare = word.trim_end_matches(|c: char| ",.;:)]”\"".contains(c));
    bare == "%" || bare == "×" || (bare.chars().count() <= 12 && bare.starts_with(char::is_alphabetic))
}

/// The display width of text, ignoring colour and hyperlink escape sequences.
pub fn display_width(text: &str) -> usize {
    let mut rest = text;
    let mut columns = 0;
    while let Some(at) = rest.find('\x1b') {
        columns += rest[..at].width();
        rest = &rest[at..];
        let end = match rest.strip_prefix("\x1b]") {
            Some(address) => address.find("\x1b\\").map(|i| i + 4),
            None => rest.find(|c: char| c.is_ascii_alphabetic()).map(|i| i + 1),
        };
        rest = &rest[end.unwrap_or(rest.len())..];
    }
    columns + rest.width()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_and_option_values_are_not_split_off() {
        for (text, want) in [
            ("in 12 ms, then", &["in", "12 ms,", "then"][..]),
            ("(38 %) of 1,200 queries", &["(38 %)", "of", "1,200 queries"]),
            ("200 per s or less", &["200 per s", "or", "less"]),
            ("in 2026. Then", &["in", "2026.", "Then"]),
            ("8\u{202f}% more", &["8\u{202f}%", "more"]),
            (
                "cargo learn lab 02 --seed 1",
                &["cargo", "learn", "lab", "02", "--seed 1"],
            ),
            ("at 5", &["at", "5"]),
        ] {
            assert_eq!(chunks(text), want, "{text}");
        }
        assert_eq!(bind_units("freeze after 28 s, then"), "freeze after 28\u{a0}s, then");
    }

    #[test]
    fn escape_sequences_have_no_width() {
        assert_eq!(display_width("plain ü"), 7);
        assert_eq!(display_width("\u{1b}[1m日本\u{1b}[0me\u{301}"), 5);
        assert_eq!(display_width("\u{1b}[31m✗\u{1b}[0m x"), 3);
        assert_eq!(display_width("\u{1b}]8;;http://a/b\u{1b}\\here\u{1b}]8;;\u{1b}\\"), 4);
    }
}
