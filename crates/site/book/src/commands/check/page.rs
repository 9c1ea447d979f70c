//! Checks a single page: headings, ids, alt text, unexpanded markup, widget names and spoilers.

use super::{HtmlPage, ids};
use crate::content::catalogue::Catalogue;
use crate::directives::site::{Site, Tab};
use crate::support::finding::Findings;
use crate::support::html::{Tag, Token, element_end};
use regex::Regex;
use std::collections::HashSet;
use std::sync::LazyLock;

/// Checks a page.
pub(super) fn check(page: &HtmlPage, tokens: &[Token<'_>], catalogue: &Catalogue, site: &Site, all: &mut Findings) {
    let is_redirect = tokens
        .iter()
        .any(|t| matches!(t, Token::Open(tag) if tag.name == "meta" && tag.attr("http-equiv") == Some("refresh")));
    if is_redirect && page.source.is_none() && page.name != "404.html" {
        return;
    }
    duplicate_ids(page, tokens, all);
    takeaway_spoilers(page, tokens, catalogue, site, all);
    if page.is_print() || page.name == "toc.html" {
        return;
    }
    headings(page, tokens, all);
    for (i, token) in tokens.iter().enumerate() {
        if let Token::Open(tag) = token {
            picture(page, tokens, i, tag, all);
            script(page, tag, all);
            name(page, tag, catalogue, all);
        }
    }
    unexpanded_markup(page, tokens, all);
}

fn duplicate_ids(page: &HtmlPage, tokens: &[Token<'_>], all: &mut Findings) {
    let mut seen = HashSet::new();
    for id in ids(tokens) {
        if !seen.insert(id.clone()) {
            let line = page
                .line_with(&format!("{{#{id}}}"))
                .or_else(|| page.line_with(&format!("id=\"{id}\"")));
            all.push(page.finding(line, format!("the id “{id}” appears more than once on the page")));
        }
    }
}

fn headings(page: &HtmlPage, tokens: &[Token<'_>], all: &mut Findings) {
    let n = tokens
        .iter()
        .filter(|t| matches!(t, Token::Open(tag) if tag.name == "h1"))
        .count();
    if n != 1 {
        // Point to the second title.
        let line = page.source.as_ref().and_then(|(_, text)| {
            let titles = text.lines().enumerate().filter(|(_, l)| l.starts_with("# "));
            titles.map(|(i, _)| i + 1).nth(1)
        });
        all.push(page.finding(
            line.or(Some(1)),
            format!("the page has {n} titles (h1); it must have exactly one, in its Markdown source"),
        ));
    }
}

fn picture(page: &HtmlPage, tokens: &[Token<'_>], i: usize, tag: &Tag<'_>, all: &mut Findings) {
    let hidden = tag.attr("aria-hidden").is_some_and(|h| h == "true");
    if tag.name == "img" && !hidden && tag.attr("alt").is_none_or(|a| a.trim().is_empty()) {
        let src = tag.attr("src").unwrap_or_default();
        all.push(page.finding(page.line_with(src), format!("the image {src} has no alt text")));
    }
    if tag.name == "svg" && !hidden && tag.attr("role").is_some_and(|r| r == "img") {
        let named = tag
            .attr("aria-label")
            .or_else(|| tag.attr("aria-labelledby"))
            .is_some_and(|n| !n.trim().is_empty());
        let end = element_end(tokens, i).unwrap_or(page.text.len());
        if !named && !page.text[tag.start..end].contains("<title") {
            all.push(page.finding(None, "an SVG image has no title or aria-label".into()));
        }
    }
}

/// The content security policy allows script files and inline data, but no inline code.
fn script(page: &HtmlPage, tag: &Tag<'_>, all: &mut Findings) {
    let is_code = tag
        .attr("type")
        .is_none_or(|t| t.is_empty() || t.contains("javascript") || t == "module");
    if tag.name == "script" && is_code && tag.attr("src").is_none() {
        all.push(page.finding(
            page.line_with("<script"),
            "the content security policy blocks inline scripts; move this script to a file".into(),
        ));
    }
    if let Some((name, _)) = tag
        .attrs()
        .find(|(name, _)| name.len() > 2 && name.get(..2).is_some_and(|on| on.eq_ignore_ascii_case("on")))
    {
        all.push(page.finding(
            page.line_with(name),
            format!("the content security policy blocks the inline handler {name}=…; attach it from a script file"),
        ));
    }
}

/// Checks widget names, because hand-written HTML bypasses the directives' validation.
fn name(page: &HtmlPage, tag: &Tag<'_>, catalogue: &Catalogue, all: &mut Findings) {
    let name = tag.attr("name").unwrap_or_default();
    let error = match tag.name {
        "design-lab" | "design-worksheet" => catalogue.design(name).err(),
        "block-calculator" => catalogue.model(name).err(),
        _ => None,
    };
    if let Some(message) = error {
        all.push(page.finding(
            page.line_with(&format!("<{}", tag.name)),
            format!("<{}>: {message}", tag.name),
        ));
    }
}

/// Reports markup that a preprocessor should have expanded.
fn unexpanded_markup(page: &HtmlPage, tokens: &[Token<'_>], all: &mut Findings) {
    const VERBATIM: [&str; 7] = ["code", "pre", "script", "style", "annotation", "textarea", "title"];
    let mut verbatim: Vec<&str> = Vec::new();
    for token in tokens {
        match token {
            Token::Open(tag) if tag.has_class("katex-error") => {
                all.push(page.finding(None, "a formula was not rendered".into()));
            }
            Token::Open(tag) if VERBATIM.contains(&tag.name) && !tag.is_void() => verbatim.push(tag.name),
            Token::Close(name, _) if verbatim.last() == Some(name) => {
                verbatim.pop();
            }
            Token::Text(text) if verbatim.is_empty() => {
                for (found, message) in find_unexpanded(text) {
                    let line = page.line_with(found.lines().next().unwrap_or(""));
                    all.push(page.finding(line, format!("{message}: {found}")));
                }
            }
            _ => {}
        }
    }
}

fn find_unexpanded(text: &str) -> Vec<(String, &'static str)> {
    let mut out = Vec::new();
    let from = |i: usize| -> String { text[i..].chars().take(40).collect::<String>().trim().to_string() };
    for (i, _) in text.match_indices("{{") {
        if text[i + 2..]
            .trim_start()
            .starts_with(|c: char| c.is_ascii_alphabetic() || c == '#')
        {
            out.push((from(i), "a directive was not expanded"));
        }
    }
    for (i, _) in text.match_indices("{#") {
        if !text[..i].ends_with('{') && text[i + 2..].starts_with(char::is_alphanumeric) {
            out.push((from(i), "a heading id is shown as text; put it at the end of a heading"));
        }
    }
    for (i, _) in text.match_indices("[@") {
        if text[i + 2..].starts_with(|c: char| c.is_ascii_alphanumeric()) {
            out.push((from(i), "a citation was not resolved"));
        }
    }
    let mut at = 0;
    while let Some(i) = text[at..].find('$').map(|i| at + i) {
        let rest = text[i + 1..].trim_start_matches('$');
        let Some(end) = rest.find('$') else { break };
        let inner = &rest[..end];
        // Two prices also enclose text in dollar signs, so look for TeX syntax.
        let tight = !inner.starts_with(char::is_whitespace) && !inner.ends_with(char::is_whitespace);
        if tight && inner.contains(['\\', '^', '_', '=', '{']) {
            out.push((from(i), "a formula was not rendered"));
            at = text.len() - rest.len() + end + 1 + usize::from(rest[end..].starts_with("$$"));
        } else {
            at = i + 1;
        }
    }
    for (i, _) in text.match_indices("\\(").chain(text.match_indices("\\[")) {
        out.push((from(i), "a formula was not rendered; write it between dollar signs"));
    }
    out
}

/// A design's takeaway may appear only in its debrief, its facilitation notes, the slides and the separate sheet that
/// follows a booklet.
fn takeaway_spoilers(page: &HtmlPage, tokens: &[Token<'_>], catalogue: &Catalogue, site: &Site, all: &mut Findings) {
    /// The sheet's field in the booklets' JSON.
    static SHEET: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r#""takeaways":"(?:[^"\\]|\\.)*""#).expect("the pattern is valid"));
    let plain = |text: &str| -> String {
        let words = text.replace(['*', '_', '`', '’', '\''], "");
        words.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let here = site.pages.iter().find(|p| p.html == page.name);
    if here.is_some_and(|p| p.slides) {
        return;
    }
    let here = here.and_then(|p| p.design.as_ref());
    let mut text: Option<String> = None;
    for d in &catalogue.designs {
        let own = here.is_some_and(|(folder, tab)| {
            *folder == d.manifest.folder() && matches!(tab, Tab::Debrief | Tab::Facilitate)
        });
        let start: String = plain(&d.manifest.takeaway).chars().take(50).collect();
        if own || start.len() < 20 {
            continue;
        }
        let text = text.get_or_insert_with(|| {
            let text: String = tokens
                .iter()
                .filter_map(|t| if let Token::Text(t) = t { Some(*t) } else { None })
                .collect();
            plain(&SHEET.replace_all(&text, ""))
        });
        if text.contains(&start) {
            all.push(page.finding(
                None,
                format!("gives away the takeaway of design {}; move it to the essay", d.number()),
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unexpanded_markup_is_distinguished_from_prose() {
        for fine in ["costs $5 or $6", "$5–$6", "{ {", "{{", "[x]", "a [@ b", "1 < 2", "\\$"] {
            assert_eq!(find_unexpanded(fine), [], "{fine}");
        }
        for bad in [
            "{{fact x}}",
            "{{#include x}}",
            "New name {#old-id} and text",
            "see [@dean2013]",
            "$x^2$",
            "$$\\frac{1}{2}$$",
            "cost $5 and $a_1$",
            "\\(x\\)",
        ] {
            assert_eq!(find_unexpanded(bad).len(), 1, "{bad}: {:?}", find_unexpanded(bad));
        }
    }
}
