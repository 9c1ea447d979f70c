//! Post-processes `print.html` to remove the pages with answers, marked `<div class="not-in-print">`.
//!
//! mdBook assembles that page after the preprocessors have run. In a plain `mdbook build`, CSS hides them instead.

use crate::support::html::{Token, element_end, tokens};
use std::collections::HashMap;

/// mdBook's chapter separator.
const BREAK: &str = "<div style=\"break-before: page; page-break-before: always;\"></div>";

/// Removes the marked chapters and redirects links into them. `spoiler_pages` lists their URLs in order.
pub(crate) fn without_spoilers(html: &str, spoiler_pages: &[String]) -> String {
    let all = tokens(html);
    let (mut out, mut at, mut n) = (String::with_capacity(html.len()), 0, 0);
    let mut moved: HashMap<String, String> = HashMap::new();
    for (i, token) in all.iter().enumerate() {
        let Token::Open(tag) = token else { continue };
        if tag.start < at || tag.name != "div" || !tag.has_class("not-in-print") {
            continue;
        }
        let end = element_end(&all, i).unwrap_or(html.len());
        let page = spoiler_pages.get(n).cloned().unwrap_or_default();
        n += 1;
        let tags = all[i..]
            .iter()
            .filter_map(|t| if let Token::Open(tag) = t { Some(tag) } else { None });
        for id in tags.take_while(|tag| tag.start < end).filter_map(|tag| tag.attr("id")) {
            moved.insert(id.to_owned(), page.clone());
        }
        let before = html[at..tag.start].trim_end();
        out.push_str(before.strip_suffix(BREAK).unwrap_or(before));
        out.push('\n');
        at = end;
    }
    out.push_str(&html[at..]);
    if moved.is_empty() { out } else { retarget(&out, &moved) }
}

/// Points links to removed ids at the standalone pages.
fn retarget(html: &str, moved: &HashMap<String, String>) -> String {
    const HEAD: &str = "href=\"#";
    let (mut out, mut rest) = (String::with_capacity(html.len()), html);
    while let Some(i) = rest.find(HEAD) {
        let (before, after) = rest.split_at(i);
        let id = after[HEAD.len()..].split('"').next().unwrap_or("");
        out.push_str(before);
        match moved.get(id) {
            Some(page) => out.push_str(&format!("href=\"{page}\"")),
            None => out.push_str(&format!("{HEAD}{id}\"")),
        }
        rest = after.get(HEAD.len() + id.len() + 1..).unwrap_or("");
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn excluded_chapters_are_removed_and_their_links_redirected() {
        let html = format!(
            "<main><h1 id=\"a\">A</h1><a href=\"#d\">d</a> <a href=\"#d-2\">e</a> <a href=\"#b\">b</a>{BREAK}\
             <div class=\"not-in-print\"><h1 id=\"d\">D</h1><div id=\"d-2\">secret</div></div>{BREAK}<h1 id=\"b\">B</h1></main>"
        );
        let out = without_spoilers(&html, &["designs/02/debrief.html".into()]);
        assert!(!out.contains("secret"), "{out}");
        assert!(out.contains("<a href=\"designs/02/debrief.html\">d</a> <a href=\"designs/02/debrief.html\">e</a> <a href=\"#b\">b</a>"), "{out}");
        assert_eq!(out.matches(BREAK).count(), 1, "{out}");
        assert!(out.ends_with("<h1 id=\"b\">B</h1></main>"), "{out}");
    }

    #[test]
    fn a_book_without_spoilers_is_unchanged() {
        let html = format!("<h1 id=\"a\">A</h1>{BREAK}<h1>B</h1>");
        assert_eq!(without_spoilers(&html, &[]), html);
    }
}
