//! Writes the debriefs' text for search. It is separate from mdBook's index, because an excerpt would give away
//! an exercise. An assessed design's debrief is left out.

use crate::content::catalogue::Catalogue;
use crate::directives::site::Site;
use crate::support::html::{self, Tag, Token};
use anyhow::Result;
use cli_support::hash::fnv64;
use serde::Serialize;
use std::fs;
use std::path::Path;

/// The elements that can begin or end in the middle of a word or before its punctuation.
const INLINE: &[&str] = &["a", "b", "cite", "code", "data", "em", "i", "span", "strong"];

/// The text below a heading or in a fold. Entities are not decoded.
#[derive(Default, Serialize)]
struct Section {
    anchor: String,
    title: String,
    body: String,
}

/// The script's path in the built book.
pub(crate) struct DebriefIndex(String);

impl DebriefIndex {
    /// Indexes the built pages in `book`.
    pub(crate) fn write(book: &Path, site: &Site, catalogue: &Catalogue) -> Result<Self> {
        let mut pages = Vec::new();
        for page in site
            .pages
            .iter()
            .filter(|page| page.is_essay(catalogue) || page.drill.is_some())
        {
            let html = fs::read_to_string(book.join(&page.html))?;
            pages.push((&page.html, sections(&html)));
        }
        let script = format!("window.dsr.debriefs = {};\n", serde_json::to_string(&pages)?);
        let name = format!("debriefs-{}.js", fnv64(script.as_bytes()));
        fs::write(book.join(&name), script)?;
        Ok(Self(name))
    }

    /// Tells a page's search panel where the script is.
    pub(crate) fn stamp(&self, page: &str) -> String {
        page.replacen("<search ", &format!("<search data-debriefs=\"{}\" ", self.0), 1)
    }
}

/// Splits up the text inside a page's last gate.
fn sections(page: &str) -> Vec<Section> {
    let tokens = html::tokens(page);
    let is_gate = |token: &Token<'_>| matches!(token, Token::Open(tag) if tag.has_class("gate"));
    let Some(gate) = tokens.iter().rposition(is_gate) else {
        return Vec::new();
    };
    let gate_end = html::element_end(&tokens, gate);
    let (mut all, mut section) = (Vec::new(), Section::default());
    let (mut skip_until, mut in_title) = (None, false);
    for (i, token) in tokens.iter().enumerate().skip(gate + 1) {
        match token {
            Token::Close(_, end) if Some(*end) == gate_end => break,
            Token::Close(_, end) if Some(*end) == skip_until => skip_until = None,
            _ if skip_until.is_some() => {}
            Token::Open(tag) if is_skipped(tag) || (tag.name == "summary" && !in_title) => {
                skip_until = html::element_end(&tokens, i)
            }
            Token::Open(tag) => match (tag.name, tag.attr("id")) {
                ("h2" | "h3" | "details", Some(id)) => {
                    all.push(section);
                    section = Section { anchor: id.into(), ..Section::default() };
                    in_title = true;
                }
                (name, _) if !INLINE.contains(&name) => section.body.push(' '),
                _ => {}
            },
            Token::Close("h2" | "h3" | "summary", _) => in_title = false,
            Token::Close(..) => {}
            Token::Text(text) if in_title => section.title.push_str(text),
            Token::Text(text) => section.body.push_str(text),
        }
    }
    all.push(section);
    for text in all
        .iter_mut()
        .flat_map(|section| [&mut section.title, &mut section.body])
    {
        *text = Vec::from_iter(text.split_ascii_whitespace()).join(" ");
    }
    all.retain(|section| !section.body.is_empty());
    all
}

/// Whether an element holds something other than prose that every reader sees.
fn is_skipped(tag: &Tag<'_>) -> bool {
    ["svg", "script", "style", "math"].contains(&tag.name)
        || ["copy-section", "figure-table", "former-question"]
            .iter()
            .any(|class| tag.has_class(class))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_prose_inside_the_gate_is_indexed() {
        let page = "before<details class=gate><summary>Show</summary><h2 id=a><a>A</a></h2><p><em>one</em>,</p>\
                    <svg><text>axis</text></svg><p>two</p><details id=b>\n<summary>B</summary>three</details></details>after";
        let found = sections(page).into_iter().map(|s| [s.anchor, s.title, s.body]);
        assert_eq!(Vec::from_iter(found), [["a", "A", "one, two"], ["b", "B", "three"]]);
    }
}
