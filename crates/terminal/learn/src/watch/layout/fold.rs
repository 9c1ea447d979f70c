//! Breaks styled text into rows that can each be drawn on their own.

use std::collections::BTreeSet;
use std::rc::Rc;
use unicode_width::UnicodeWidthChar;

const RESET: &str = "\x1b[0m";
const REVERSE: &str = "\x1b[7m";
const LINK_START: &str = "\x1b]8;;";
const LINK_END: &str = "\x1b\\";

/// The escape sequences in force.
#[derive(Clone, Default, PartialEq)]
struct Pen {
    style: String,
    link: String,
}

type Glyph = (char, Rc<Pen>);

/// Splits `text` into rows of at most `width` columns, breaking long lines at a space if there is one.
///
/// Colours and links carry over to the next row. Other control characters are dropped, since the text can come from an
/// answer's panic message.
pub(super) fn fold(text: &str, width: usize) -> Vec<String> {
    let mut glyphs = glyphs(text);
    while glyphs.last().is_some_and(|(c, _)| matches!(c, '\n' | ' ')) {
        glyphs.pop();
    }
    if glyphs.is_empty() {
        return Vec::new();
    }
    let lines = glyphs.split(|(c, _)| *c == '\n');
    lines.flat_map(|line| fold_line(line, width.max(1))).collect()
}

/// The letters and digits that a row shows.
pub(super) fn letters(row: &str) -> Vec<char> {
    characters(row).filter(|c| c.is_alphanumeric()).collect()
}

/// The characters that a row shows.
pub(super) fn characters(row: &str) -> impl Iterator<Item = char> {
    glyphs(row).into_iter().map(|(c, _)| c)
}

/// Shows some of a row's [`characters`] in reverse video, which needs no colour.
pub(super) fn reversed(row: &str, indices: &BTreeSet<usize>) -> String {
    let mut glyphs = glyphs(row);
    for index in indices {
        Rc::make_mut(&mut glyphs[*index].1).style.push_str(REVERSE);
    }
    paint(&glyphs)
}

fn fold_line(mut line: &[Glyph], width: usize) -> Vec<String> {
    let leading_spaces = |line: &[Glyph]| line.iter().take_while(|(c, _)| *c == ' ').count();
    let hanging = leading_spaces(line).max(2).min(width / 4);
    let (mut rows, mut indent) = (Vec::new(), 0);
    while let Some(overflow) = first_overflow(line, width - indent) {
        let space = line[..=overflow].iter().rposition(|(c, _)| *c == ' ');
        let end = space.filter(|at| *at > leading_spaces(line)).unwrap_or(overflow.max(1));
        rows.push(" ".repeat(indent) + &paint(&line[..end]));
        line = &line[end..];
        line = &line[leading_spaces(line)..];
        indent = hanging;
    }
    if rows.is_empty() || !line.is_empty() {
        rows.push(" ".repeat(indent) + &paint(line));
    }
    rows
}

/// The index of the first glyph that does not fit in `columns`.
fn first_overflow(line: &[Glyph], columns: usize) -> Option<usize> {
    let mut used = 0;
    line.iter().position(|(c, _)| {
        used += c.width().unwrap_or(0);
        used > columns
    })
}

fn glyphs(mut text: &str) -> Vec<Glyph> {
    let (mut glyphs, mut pen) = (Vec::new(), Rc::new(Pen::default()));
    while let Some(c) = text.chars().next() {
        if let Some((address, rest)) = link_at(text) {
            Rc::make_mut(&mut pen).link = address.to_owned();
            text = rest;
        } else if let Some((sequence, rest)) = style_at(text) {
            let style = &mut Rc::make_mut(&mut pen).style;
            match sequence {
                RESET | "\x1b[m" => style.clear(),
                _ => style.push_str(sequence),
            }
            text = rest;
        } else {
            match c {
                '\t' => glyphs.push((' ', Rc::clone(&pen))),
                c if c == '\n' || !c.is_control() => glyphs.push((c, Rc::clone(&pen))),
                _ => {}
            }
            text = &text[c.len_utf8()..];
        }
    }
    glyphs
}

/// Splits off the address of a leading hyperlink sequence. An empty address ends the link.
fn link_at(text: &str) -> Option<(&str, &str)> {
    let rest = text.strip_prefix(LINK_START)?;
    let (address, rest) = rest.split_at(rest.find(char::is_control)?);
    Some((address, rest.strip_prefix(LINK_END)?))
}

/// Splits off a leading colour sequence.
fn style_at(text: &str) -> Option<(&str, &str)> {
    let parameters = text.strip_prefix("\x1b[")?;
    let rest = parameters.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
    let rest = rest.strip_prefix('m')?;
    Some(text.split_at(text.len() - rest.len()))
}

fn paint(glyphs: &[Glyph]) -> String {
    let mut out = String::new();
    for run in glyphs.chunk_by(|a, b| a.1 == b.1) {
        let Pen { style, link } = &*run[0].1;
        let mut text: String = run.iter().map(|(c, _)| c).collect();
        if !style.is_empty() {
            text = format!("{style}{text}{RESET}");
        }
        if !link.is_empty() {
            text = format!("{LINK_START}{link}{LINK_END}{text}{LINK_START}{LINK_END}");
        }
        out += &text;
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_lines_break_at_a_space_or_else_anywhere() {
        assert_eq!(fold("one two three\n\nfour\n\n", 9), ["one two", "  three", "", "four"]);
        assert_eq!(fold("  a/long/path.rs", 9), ["  a/long/", "  path.rs"]);
        assert_eq!(fold("ab", 0), ["a", "b"]);
        assert!(fold("\n", 9).is_empty());
    }

    #[test]
    fn rows_are_measured_in_columns() {
        assert_eq!(fold("一二三四五六七八", 9), ["一二三四", "  五六七", "  八"]);
        assert_eq!(fold("一二", 1), ["一", "二"]);
        assert_eq!(fold("ae\u{301}b", 2), ["ae\u{301}", "b"]);
    }

    #[test]
    fn every_row_opens_and_closes_its_own_style_and_link() {
        assert_eq!(
            fold("\x1b[2mone\ntwo\n\x1b[0mthree", 9),
            ["\x1b[2mone\x1b[0m", "\x1b[2mtwo\x1b[0m", "three"]
        );
        let link = |text: &str| format!("\x1b]8;;file:///a\x1b\\{text}\x1b]8;;\x1b\\");
        assert_eq!(fold(&link("abcde"), 3), [link("abc"), link("de")]);
    }

    #[test]
    fn other_control_characters_cannot_move_the_cursor() {
        assert_eq!(fold("a\tb\r\x07\x1b[2Jc", 20), ["a b[2Jc"]);
    }
}
