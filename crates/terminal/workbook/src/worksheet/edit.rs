//! Format-preserving TOML edits with `toml_edit`, which also keep CRLF line endings and a byte order mark.

use judge::worksheet::Interval;
use toml_edit::{DocumentMut, Item, Value};
use toml_parser::lexer::TokenKind;

pub(super) const BOM: &str = "\u{feff}";

/// Renders an edited document, restoring the parts of `original`'s style that `toml_edit` normalises.
pub(super) fn render(document: &DocumentMut, original: &str) -> String {
    let crlf = original.split('\n').next().is_some_and(|line| line.ends_with('\r'));
    let newline = if crlf { "\r\n" } else { "\n" };
    let text = document.to_string();
    let mut text = text.trim_start_matches(BOM);
    if !original.ends_with('\n') {
        text = text.strip_suffix('\n').unwrap_or(text);
    }
    let mut out = String::from(if original.starts_with(BOM) { BOM } else { "" });
    // Work on tokens, because a line ending inside a string is part of its value.
    for token in toml_parser::Source::new(text).lex() {
        out += match token.kind() {
            TokenKind::Newline => newline,
            _ => &text[token.span().start()..token.span().end()],
        };
    }
    out
}

/// Replaces a value, keeping the whitespace and comment around it.
pub(super) fn replace(item: &mut Item, mut value: Value) {
    if let Some(old) = item.as_value() {
        *value.decor_mut() = old.decor().clone();
    }
    *item = Item::Value(value);
}

/// An interval as `[5, 20.5]`, or `[]` if there is none.
pub(super) fn interval(interval: Option<Interval>) -> Value {
    let number = |n: f64| {
        // Written in full, a very large number would overflow TOML's integers.
        let text = if n.abs() < 1e15 {
            n.to_string()
        } else {
            format!("{n:e}")
        };
        text.parse().unwrap_or_else(|_| Value::from(n))
    };
    interval.iter().flat_map(|i| [i.low, i.high]).map(number).collect()
}
