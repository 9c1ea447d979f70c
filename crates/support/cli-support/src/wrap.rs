//! Wraps text, with line-breaking rules that keep numbers with their units.

pub use textwrap::core::display_width;

use textwrap::core::Word;
use textwrap::wrap_algorithms::wrap_first_fit;
use textwrap::{Options, WordSplitter};

/// Breaks text at spaces into lines of at most `width` columns. A longer word stays whole, and blank text has no lines.
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let options = Options::new(width)
        .break_words(false)
        .word_splitter(WordSplitter::NoHyphenation);
    let lines = textwrap::wrap(text, options).into_iter();
    lines.filter(|line| !line.is_empty()).map(String::from).collect()
}

/// Like [`wrap`], but breaks only between [`chunks`], and the first line has its own width.
pub(crate) fn wrap_chunks(text: &str, first_width: usize, width: usize) -> Vec<String> {
    let chunks: Vec<_> = chunks(text).into_iter().map(|chunk| chunk + " ").collect();
    let words: Vec<_> = chunks.iter().map(|chunk| Word::from(chunk)).collect();
    let join = |line: &[Word]| line.iter().map(|word| word.word).collect::<Vec<_>>().join(" ");
    let lines = wrap_first_fit(&words, &[first_width as f64, width as f64]);
    lines.into_iter().map(join).collect()
}

/// Splits text into unbreakable chunks: words, numbers with their units, and options with their values.
fn chunks(text: &str) -> Vec<String> {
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
    fn a_line_breaks_only_at_an_ordinary_space() {
        assert_eq!(wrap("a read-only replica", 6), ["a", "read-only", "replica"]);
        assert_eq!(wrap("in 12\u{a0}ms", 6), ["in", "12\u{a0}ms"]);
        assert!(wrap(" ", 6).is_empty());
    }

    #[test]
    fn escape_sequences_have_no_width() {
        assert_eq!(display_width("plain ü"), 7);
        assert_eq!(display_width("\u{1b}[1m日本\u{1b}[0me\u{301}"), 5);
        assert_eq!(display_width("\u{1b}[31m✗\u{1b}[0m x"), 3);
        assert_eq!(display_width("\u{1b}]8;;http://a/b\u{1b}\\here\u{1b}]8;;\u{1b}\\"), 4);
    }
}
