//! Lays out a page's blocks for a terminal's width.

use super::{Reading, table};
use cli_support::term::{Term, Tone, display_width};
use cli_support::text::visible;
use workbook::pages::{Block, Fold, Span};

/// Longer lines of prose are hard to read.
const MAX_WIDTH: usize = 100;
/// The most characters to show from one field of the learner's verdict.
const MAX_OWN_CHARS: usize = 2000;

pub(super) struct Layout<'a> {
    pub(super) reading: &'a Reading,
    pub(super) term: &'a Term,
    /// The folds whose contents are shown.
    pub(super) open: &'a [&'a Fold],
    /// The command that shows this page, to suggest beside the other folds.
    pub(super) command: Option<&'a str>,
}

impl Layout<'_> {
    pub(super) fn page(&self, blocks: &[Block]) -> String {
        let problem = self.reading.sheet.as_ref().err().map(|problem| {
            let text = format!("{problem} Until you fix that, this page cannot quote from it.");
            Block::Aside(vec![Block::Paragraph(vec![Span::Plain(text)])])
        });
        let blocks: Vec<_> = problem.into_iter().chain(blocks.iter().cloned()).collect();
        // No-break spaces have done their job, and some terminal fonts lack the narrow one.
        self.blocks(&blocks, self.term.width.min(MAX_WIDTH))
            .replace(['\u{a0}', '\u{202f}'], " ")
    }

    fn blocks(&self, blocks: &[Block], width: usize) -> String {
        let mut out = String::new();
        for run in blocks.chunk_by(|a, b| matches!((a, b), (Block::Item(..), Block::Item(..)))) {
            let parts: Vec<_> = run.iter().map(|block| self.block(block, width)).collect();
            let is_compact = parts.iter().all(|item| item.lines().count() <= 2);
            let text = parts.join(if is_compact { "" } else { "\n" });
            if !(out.is_empty() || text.is_empty() || matches!(run, [Block::InBook(_)])) {
                out.push('\n');
            }
            out += &text;
        }
        out
    }

    fn block(&self, block: &Block, width: usize) -> String {
        let term = &Term { width, terminal: true, ..*self.term };
        match block {
            Block::Heading(level, text) => heading(term, *level, text),
            Block::Paragraph(text) => term.hang("", 0, &self.spans(text)),
            Block::Item(marker, blocks) => {
                let indent = " ".repeat(display_width(marker) + 1);
                self.indented(blocks, width, &indent)
                    .replacen(&indent, &format!("{marker} "), 1)
            }
            Block::Aside(blocks) => self.indented(blocks, width, "│ "),
            Block::Formula(text) => text.lines().map(|line| term.hang("", 4, line)).collect(),
            Block::Code(text) => prefixed(text, "    "),
            Block::Table(rows) => {
                let cells = rows.iter().map(|row| row.iter().map(|cell| self.spans(cell)).collect());
                table::lay_out(term, &cells.collect::<Vec<_>>())
            }
            Block::InBook(anchor) => self.book_link(term, anchor),
            Block::Fold(fold) => self.fold(term, fold),
            Block::FormerQuestion(id, blocks) => {
                let answer = self.reading.sheet.as_ref().ok().and_then(|sheet| sheet.answer(id));
                answer.map(|_| self.blocks(blocks, width)).unwrap_or_default()
            }
        }
    }

    fn indented(&self, blocks: &[Block], width: usize, prefix: &str) -> String {
        prefixed(
            &self.blocks(blocks, width.saturating_sub(display_width(prefix))),
            prefix,
        )
    }

    fn fold(&self, term: &Term, fold: &Fold) -> String {
        let label = styled(term, Tone::Strong, &fold.label);
        if self.open.iter().any(|open| open.name == fold.name) {
            return format!(
                "{}\n{}",
                term.hang("▾ ", 2, &label),
                self.indented(&fold.blocks, term.width, "  ")
            );
        }
        let command = self
            .command
            .map(|command| term.command("", 2, &format!("{command} --show {}", fold.name)));
        term.hang("▸ ", 2, &format!("{label} (hidden)")) + &command.unwrap_or_default()
    }

    fn book_link(&self, term: &Term, anchor: &str) -> String {
        let book = &self.reading.in_book;
        let lead = if book.needs_server {
            "To see it, run `cargo book` and open:"
        } else {
            "To see it, open:"
        };
        // The anchor would make the visible address too long for one line.
        let link = term.link(&format!("{}#{anchor}", book.url), &book.url);
        format!("{}{link}\n", term.hang("", 0, &styled(term, Tone::Faint, lead)))
    }

    fn spans(&self, spans: &[Span]) -> String {
        let text = |span: &Span| match span {
            Span::Plain(text) => text.clone(),
            Span::Strong(text) => styled(self.term, Tone::Strong, text),
            Span::Interval(id) => self.reading.intervals.get(id).cloned().unwrap_or_default(),
            Span::Own(_) if self.reading.sheet.is_err() => "(your worksheet cannot be read)".into(),
            Span::Own(field) => self.own(field).unwrap_or_else(|| "(left blank)".into()),
        };
        spans.iter().map(text).collect()
    }

    fn own(&self, field: &str) -> Option<String> {
        let fields = workbook::worksheet::verdict_fields(self.reading.sheet.as_ref().ok()?);
        let (_, text) = fields
            .into_iter()
            .find(|(key, text)| *key == field && !text.trim().is_empty())?;
        Some(visible(text.trim(), MAX_OWN_CHARS))
    }
}

/// Headings are underlined, so that they stand out without colour.
fn heading(term: &Term, level: usize, text: &str) -> String {
    let lines = term.hang("", 0, &styled(term, Tone::Strong, text));
    let rule = match level {
        1 => "═",
        2 => "─",
        _ => "·",
    };
    let width = lines.lines().map(display_width).max().unwrap_or(0);
    format!("{lines}{}\n", rule.repeat(width))
}

/// Styles each word separately, so that no style runs past the end of a line or cell.
pub(super) fn styled(term: &Term, tone: Tone, text: &str) -> String {
    let word = |word: &str| {
        if word.is_empty() {
            String::new()
        } else {
            term.tone(tone, word)
        }
    };
    text.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

fn prefixed(text: &str, prefix: &str) -> String {
    text.lines()
        .map(|line| format!("{prefix}{line}").trim_end().to_owned() + "\n")
        .collect()
}
