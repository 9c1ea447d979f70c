//! Parses expanded Markdown, and the little HTML that pages use, into blocks of text. Other markup is an error.

use super::formula;
use crate::directives::scan::LocatedError;
use crate::support::html::{self, Token};
use crate::support::markdown::{self, OPTIONS};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use std::mem::take;
use workbook::pages::{Block, Fold, Span, Text};

/// Folds are left unnamed.
pub(in crate::directives) fn parse(text: &str) -> Result<Vec<Block>, LocatedError> {
    let mut builder = Builder::default();
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        builder.offset = range.start;
        builder
            .event(event, &text[range.clone()])
            .map_err(|error| (range.start, error))?;
    }
    builder.end_paragraph();
    match builder.open.pop() {
        Some(unclosed) => Err((unclosed.offset, "this section is never closed; add its end".into())),
        None => Ok(builder.blocks),
    }
}

/// An element that holds blocks.
enum Container {
    Item(String),
    Aside,
    Fold(String),
    FormerQuestion(String),
    /// It only affects the layout in a browser.
    Wrapper,
}

struct Open {
    container: Container,
    offset: usize,
    /// The blocks before it in its parent.
    siblings: Vec<Block>,
}

#[derive(Default)]
struct Builder {
    offset: usize,
    open: Vec<Open>,
    /// The finished blocks of the innermost container.
    blocks: Vec<Block>,
    /// The paragraph, heading or cell so far.
    text: Text,
    emphasis_depth: usize,
    /// The next number of each open list, or `None` for bullets.
    lists: Vec<Option<u64>>,
    rows: Vec<Vec<Text>>,
    cells: Vec<Text>,
    /// The worksheet questions that the table explains, by row.
    questions: Vec<(usize, String)>,
    /// The address of the open link, if it leaves the book.
    web_link: Option<String>,
    /// The latest anchor on the page.
    anchor: String,
    /// Inside `<pre>`, line ends are kept.
    is_preformatted: bool,
}

impl Builder {
    fn event(&mut self, event: Event<'_>, source: &str) -> Result<(), String> {
        match event {
            Event::Start(tag) => self.start(tag, source)?,
            Event::End(tag) => self.end(tag)?,
            Event::Text(text) if text.contains("{{#") => return Err(unsupported(&text)),
            Event::Text(text) => self.write(&text),
            Event::Code(code) => self.write(&format!("`{code}`")),
            Event::SoftBreak => self.write(" "),
            Event::HardBreak | Event::Rule => self.end_paragraph(),
            Event::InlineMath(tex) => self.write(&formula::text(&tex)?.replace([' ', '\n'], "\u{a0}")),
            Event::DisplayMath(tex) => self.push(Block::Formula(formula::text(&tex)?)),
            Event::InlineHtml(html) => self.html(&html)?,
            // The whole block was read at its start, because a tag or comment can span lines.
            Event::Html(_) => {}
            Event::FootnoteReference(_) | Event::TaskListMarker(_) => return Err(unsupported(source)),
        }
        Ok(())
    }

    fn start(&mut self, tag: Tag<'_>, source: &str) -> Result<(), String> {
        match tag {
            Tag::Paragraph | Tag::CodeBlock(_) => self.end_paragraph(),
            Tag::Table(_) => {
                self.end_paragraph();
                self.questions.clear();
            }
            Tag::Heading { id, .. } => self.anchor = id.map(String::from).unwrap_or_default(),
            Tag::BlockQuote(_) => self.enter(Container::Aside),
            Tag::List(first) => self.lists.push(first),
            Tag::Item => self.enter_item(),
            Tag::Emphasis | Tag::Strong => self.emphasis_depth += 1,
            Tag::Link { dest_url, .. } => self.start_link(&dest_url),
            Tag::HtmlBlock => self.html(source)?,
            Tag::TableHead | Tag::TableRow | Tag::TableCell => {}
            _ => return Err(unsupported(source)),
        }
        Ok(())
    }

    fn end(&mut self, tag: TagEnd) -> Result<(), String> {
        match tag {
            TagEnd::Heading(level) => {
                let title = self.take_unstyled();
                if self.anchor.is_empty() {
                    self.anchor = markdown::anchor(&title);
                }
                self.push(Block::Heading(level as usize, title));
            }
            TagEnd::CodeBlock => {
                let code = self.take_unstyled();
                self.push(Block::Code(code));
            }
            TagEnd::BlockQuote(_) | TagEnd::Item => self.leave()?,
            TagEnd::List(_) => _ = self.lists.pop(),
            TagEnd::Emphasis | TagEnd::Strong => self.end_emphasis(),
            TagEnd::Link => self.end_link(),
            TagEnd::TableCell => self.cells.push(take(&mut self.text)),
            TagEnd::TableHead | TagEnd::TableRow => self.rows.push(take(&mut self.cells)),
            TagEnd::Table => self.blocks.push(table(take(&mut self.rows), &self.questions)),
            _ => self.end_paragraph(),
        }
        Ok(())
    }

    fn html(&mut self, source: &str) -> Result<(), String> {
        for token in html::tokens(source) {
            match token {
                Token::Open(tag) => self.open_tag(&tag, &source[tag.start..tag.end])?,
                Token::Close(name, _) => self.close_tag(name)?,
                Token::Text(text) if self.is_preformatted => self.write(&html::decode(text)),
                Token::Text(text) => self.write(&html::decode(text).replace('\n', " ")),
            }
        }
        Ok(())
    }

    fn open_tag(&mut self, tag: &html::Tag<'_>, source: &str) -> Result<(), String> {
        if let Some(id) = tag.attr("id") {
            self.anchor = id.into();
        }
        match tag.name {
            "details" => self.enter(Container::Fold(String::new())),
            "div" if tag.has_class("former-question") => {
                let id = tag
                    .attr("data-question")
                    .ok_or("a former question needs data-question=\"ID\"")?;
                self.enter(Container::FormerQuestion(id.into()));
            }
            "div" if tag.has_class("vote") || tag.has_class("live") => self.enter(Container::Aside),
            "div" | "section" => self.enter(Container::Wrapper),
            "p" | "summary" => self.end_paragraph(),
            "pre" => {
                self.end_paragraph();
                self.is_preformatted = true;
            }
            "ul" => self.lists.push(None),
            "ol" => self.lists.push(Some(1)),
            "li" => self.enter_item(),
            "b" | "strong" | "i" | "em" | "cite" => self.emphasis_depth += 1,
            "a" => self.start_link(tag.attr("href").unwrap_or_default()),
            "br" => self.write(" "),
            "span" if tag.attr("data-in-book").is_some() => self.push(Block::InBook(self.anchor.clone())),
            "span" => {
                self.text
                    .extend(tag.attr("data-own").map(|field| Span::Own(field.into())));
                self.questions
                    .extend(tag.attr("data-explains").map(|id| (self.rows.len(), id.into())));
            }
            _ => return Err(unsupported(source)),
        }
        Ok(())
    }

    fn close_tag(&mut self, name: &str) -> Result<(), String> {
        match name {
            "details" | "div" | "section" | "li" => self.leave()?,
            "summary" => {
                let text = self.take_unstyled();
                let Some(Open { container: Container::Fold(label), .. }) = self.open.last_mut() else {
                    return Err("put <summary> directly inside <details>".into());
                };
                *label = text;
            }
            "p" => self.end_paragraph(),
            "pre" => {
                let code = self.take_unstyled();
                self.push(Block::Code(code));
                self.is_preformatted = false;
            }
            "ul" | "ol" => _ = self.lists.pop(),
            "b" | "strong" | "i" | "em" | "cite" => self.end_emphasis(),
            "a" => self.end_link(),
            _ => {}
        }
        Ok(())
    }

    fn write(&mut self, text: &str) {
        // A link whose words are its own address needs to show that only once.
        let is_address = |url: &mut String| text.contains('.') && url.trim_end_matches('/').ends_with(text);
        let text = self.web_link.take_if(is_address).unwrap_or_else(|| text.into());
        match (self.text.last_mut(), self.emphasis_depth > 0) {
            (Some(Span::Plain(run)), false) | (Some(Span::Strong(run)), true) => *run += &text,
            (None, _) if text.trim().is_empty() => {}
            (_, false) => self.text.push(Span::Plain(text)),
            (_, true) => self.text.push(Span::Strong(text)),
        }
    }

    fn end_emphasis(&mut self) {
        self.emphasis_depth = self.emphasis_depth.saturating_sub(1);
        // A variation's bold name can end in an anchor, because it becomes a heading in the book.
        if let Some(Span::Strong(name)) = self.text.last_mut()
            && let Some((before, rest)) = name.split_once("{#")
            && let Some((_, after)) = rest.split_once('}')
        {
            *name = format!("{}{after}", before.trim_end());
        }
    }

    fn start_link(&mut self, address: &str) {
        self.web_link = address.contains("://").then(|| address.into());
    }

    fn end_link(&mut self) {
        if let Some(address) = self.web_link.take() {
            self.write(&format!(" ({address})"));
        }
    }

    fn take_unstyled(&mut self) -> String {
        let words = |span| match span {
            Span::Plain(text) | Span::Strong(text) => text,
            Span::Own(_) | Span::Interval(_) => String::new(),
        };
        self.text.drain(..).map(words).collect()
    }

    fn end_paragraph(&mut self) {
        if !self.text.is_empty() {
            self.blocks.push(Block::Paragraph(take(&mut self.text)));
        }
    }

    fn push(&mut self, block: Block) {
        self.end_paragraph();
        self.blocks.push(block);
    }

    fn enter_item(&mut self) {
        let mut marker = "•".to_owned();
        if let Some(Some(number)) = self.lists.last_mut() {
            marker = format!("{number}.");
            *number += 1;
        }
        self.enter(Container::Item(marker));
    }

    fn enter(&mut self, container: Container) {
        self.end_paragraph();
        self.open
            .push(Open { container, offset: self.offset, siblings: take(&mut self.blocks) });
    }

    fn leave(&mut self) -> Result<(), String> {
        self.end_paragraph();
        let Open { container, siblings, .. } = self.open.pop().ok_or("this ends a section that was never opened")?;
        let blocks = std::mem::replace(&mut self.blocks, siblings);
        match container {
            Container::Item(marker) => self.push(Block::Item(marker, blocks)),
            Container::Aside => self.push(Block::Aside(blocks)),
            Container::Fold(label) => self.push(Block::Fold(Fold { name: String::new(), label, blocks })),
            Container::FormerQuestion(id) => self.push(Block::FormerQuestion(id, blocks)),
            Container::Wrapper => self.blocks.extend(blocks),
        }
        Ok(())
    }
}

/// Gives the learner's intervals, or the fields of their verdict, a column of their own.
fn table(mut rows: Vec<Vec<Text>>, questions: &[(usize, String)]) -> Block {
    if !questions.is_empty() {
        for row in &mut rows {
            row.insert(1, Text::new());
        }
        rows[0][1].push(Span::Plain("Your interval".into()));
        for (row, id) in questions {
            rows[*row][1] = vec![Span::Interval(id.clone())];
        }
    } else if rows[1..].iter().all(|row| matches!(row[0][..], [_, Span::Own(_)])) {
        rows[0].insert(0, Text::new());
        for row in &mut rows[1..] {
            let own = row[0].split_off(1);
            row.insert(1, own);
        }
    }
    Block::Table(rows)
}

fn unsupported(source: &str) -> String {
    let start = source.lines().next().unwrap_or_default();
    format!("`cargo learn` cannot show “{start}” as text; use a paragraph, list, table or {{{{figure}}}} instead")
}
