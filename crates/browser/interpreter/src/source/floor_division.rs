//! Finds comments that were probably meant as Python's `//` operator.

use crate::error::{Error, ErrorKind, Position};
use std::collections::BTreeSet;

pub(crate) const ADVICE: &str = "`//` starts a comment, so Rust ignores the rest of this line; to divide and round \
    down, write `a / b` for unsigned integers or `(a / b).floor()` for floats";

/// The first `//` that directly follows an operand, and is followed by code instead of prose.
pub(crate) fn find(source: &str) -> Option<Position> {
    let mut names = BTreeSet::from(["as", "f64", "len"]);
    source.lines().zip(1..).find_map(|(text, line)| {
        let (code, comment) = text.split_once("//").unwrap_or((text, ""));
        names.extend(words(code));
        let follows_operand = code.trim_end().ends_with(|c| is_in_word(c) || c == ')' || c == ']');
        let is_in_string = code.matches('"').count() % 2 == 1;
        (follows_operand && !is_in_string && is_code(comment, &names))
            .then(|| Position { line, column: code.chars().count() + 1 })
    })
}

/// Blames a syntax error on such a comment if dividing instead gets past it. The usual advice, such as adding a `;`,
/// would lose the division.
pub(super) fn explain(error: Error, source: &str) -> Error {
    let Some(position) = find(source).filter(|_| error.kind == ErrorKind::Invalid) else {
        return error;
    };
    let mut lines: Vec<String> = source.lines().map(String::from).collect();
    lines[position.line - 1] = lines[position.line - 1].replacen("//", " /", 1);
    match super::parse_text(&lines.join("\n")) {
        Err(remaining) if remaining.position == error.position => error,
        _ => Error { position, message: ADVICE.into(), ..error },
    }
}

fn is_code(comment: &str, names: &BTreeSet<&str>) -> bool {
    let is_known = |word: &str| names.contains(word) || word.chars().all(|c| c.is_ascii_digit() || c == '_');
    let parts: Vec<&str> = comment.split_whitespace().collect();
    let is_prose =
        |pair: &[&str]| pair[0].ends_with(is_in_word) && pair[1].starts_with(is_in_word) && !pair.contains(&"as");
    words(comment).next().is_some()
        && words(comment).all(is_known)
        && !parts.windows(2).any(is_prose)
        && comment.trim_end().ends_with(|c| is_in_word(c) || ")];,{}".contains(c))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_in_word(c)).filter(|word| !word.is_empty())
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}
