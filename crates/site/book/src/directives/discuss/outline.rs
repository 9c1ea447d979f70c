//! Splits Markdown into its top-level blocks, and edits it without changing their line numbers.

use crate::support::markdown::{self, OPTIONS};
use crate::support::spoiler;
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag};
use std::ops::Range;

/// A top-level Markdown block.
pub(super) struct Block {
    pub(super) range: Range<usize>,
    pub(super) kind: Kind,
}

impl Block {
    pub(super) fn source<'a>(&self, text: &'a str) -> &'a str {
        text[self.range.clone()].trim_end()
    }

    /// The text of a paragraph's bold lead-in.
    pub(super) fn lead<'a>(&self, text: &'a str) -> Option<&'a str> {
        match &self.kind {
            Kind::Paragraph { lead: Some(lead), .. } => Some(&text[lead.start + 2..lead.end - 2]),
            _ => None,
        }
    }
}

pub(super) enum Kind {
    Heading(HeadingLevel),
    Paragraph {
        /// The ranges of emphasised text, including the delimiters.
        emphasised: Vec<Range<usize>>,
        /// The paragraph's bold lead-in, if any.
        lead: Option<Range<usize>>,
    },
    Other,
}

/// Top-level blocks, in order, except those in expanded spoiler sections.
pub(super) fn blocks(text: &str) -> Vec<Block> {
    let (mut out, mut depth) = (Vec::<Block>::new(), 0);
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        match (&event, depth) {
            (Event::Start(tag), 0) => {
                let kind = match tag {
                    Tag::Heading { level, .. } => Kind::Heading(*level),
                    Tag::Paragraph => Kind::Paragraph { emphasised: Vec::new(), lead: None },
                    _ => Kind::Other,
                };
                out.push(Block { range: range.clone(), kind });
            }
            (Event::Start(Tag::Emphasis), 1) => {
                if let Some(Block { kind: Kind::Paragraph { emphasised, .. }, .. }) = out.last_mut() {
                    emphasised.push(range.clone());
                }
            }
            (Event::Start(Tag::Strong), 1) => {
                if let Some(Block { kind: Kind::Paragraph { lead, .. }, range: whole }) = out.last_mut()
                    && range.start == whole.start
                {
                    *lead = Some(range.clone());
                }
            }
            _ => {}
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
    }
    let mut open_spoilers = 0;
    out.retain(|block| {
        let source = &text[block.range.clone()];
        open_spoilers += i32::from(source.contains(spoiler::START)) - i32::from(source.contains(spoiler::END));
        open_spoilers == 0
    });
    out
}

/// Whether this block starts a section.
pub(super) fn opens(block: &Block) -> bool {
    matches!(block.kind, Kind::Heading(HeadingLevel::H1 | HeadingLevel::H2))
}

pub(super) type Change = (Range<usize>, String);

/// Replaces a range with HTML, preserving later line numbers.
pub(super) fn replace(text: &str, range: Range<usize>, html: &str) -> Change {
    let gap = if text[..range.start].ends_with("\n\n") {
        ""
    } else {
        "\n\n"
    };
    let mark = markdown::line_mark(markdown::line_of(text, range.end));
    (range, format!("{gap}{html}{mark}"))
}

/// Inserts HTML before a block.
pub(super) fn insert(text: &str, at: usize, html: &str) -> Change {
    replace(text, at..at, html)
}

/// Applies the edits by position. Edits at the same position keep their order.
pub(super) fn apply(text: &str, mut changes: Vec<Change>) -> String {
    changes.sort_by_key(|(range, _)| (range.start, range.end));
    let (mut out, mut at) = (String::with_capacity(text.len() * 2), 0);
    for (range, html) in changes {
        out.push_str(&text[at..range.start]);
        out.push_str(&html);
        at = range.end;
    }
    out.push_str(&text[at..]);
    out
}
