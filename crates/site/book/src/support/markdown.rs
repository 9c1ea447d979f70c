//! Markdown helpers built on `pulldown-cmark`: locating code, headings and links, and rendering manifest text.

use crate::support::html;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// mdBook's own options, and mathematics.
pub(crate) const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_TASKLISTS)
    .union(Options::ENABLE_HEADING_ATTRIBUTES)
    .union(Options::ENABLE_DEFINITION_LIST)
    .union(Options::ENABLE_GFM)
    .union(Options::ENABLE_MATH);

/// The sorted ranges in which directives are not expanded: code, formulas and HTML comments.
pub(crate) fn protected(text: &str) -> Vec<Range<usize>> {
    let mut out: Vec<Range<usize>> = Vec::new();
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(_)) | Event::Code(_) | Event::InlineMath(_) | Event::DisplayMath(_) => {
                out.push(range);
            }
            Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => {
                let (mut at, part) = (range.start, &text[range.clone()]);
                for piece in part.split_inclusive("-->") {
                    if let Some(i) = piece.find("<!--") {
                        out.push(at + i..at + piece.len());
                    }
                    at += piece.len();
                }
            }
            _ => {}
        }
    }
    out.sort_by_key(|r| r.start);
    out
}

/// Whether an offset is inside one of the ranges.
pub(crate) fn inside(ranges: &[Range<usize>], at: usize) -> bool {
    let after = ranges.partition_point(|r| r.start <= at);
    ranges[..after].iter().rev().take(8).any(|r| r.contains(&at))
}

/// A comment that gives the next line's source line number, like C's `#line`. It keeps diagnostics accurate after lines
/// are inserted, and the last preprocessor removes it.
pub(crate) fn line_mark(line: usize) -> String {
    format!("<!--@line {line}-->\n")
}

fn read_mark(line: &str) -> Option<usize> {
    line.trim()
        .strip_prefix("<!--@line ")?
        .strip_suffix("-->")?
        .parse()
        .ok()
}

/// Maps an offset to its source line, honouring line marks.
pub(crate) fn line_of(text: &str, offset: usize) -> usize {
    let (mut line, mut at) = (1, 0);
    for piece in text.split_inclusive('\n') {
        if offset < at + piece.len() {
            break;
        }
        at += piece.len();
        line = read_mark(piece).unwrap_or(line + 1);
    }
    line
}

/// The text without its line marks.
pub(crate) fn without_marks(text: &str) -> String {
    text.split_inclusive('\n').filter(|l| read_mark(l).is_none()).collect()
}

/// The range of the level-one heading that starts the text, if any.
pub(crate) fn title(text: &str) -> Option<Range<usize>> {
    let (event, range) = Parser::new_ext(text, OPTIONS).into_offset_iter().next()?;
    matches!(
        event,
        Event::Start(Tag::Heading { level: pulldown_cmark::HeadingLevel::H1, .. })
    )
    .then_some(range)
}

/// The plain text of the heading that [`title`] finds.
pub(crate) fn title_text(text: &str) -> Option<String> {
    let parts = Parser::new_ext(&text[title(text)?], OPTIONS).filter_map(|event| match event {
        Event::Text(part) | Event::Code(part) => Some(part.into_string()),
        _ => None,
    });
    Some(parts.collect())
}

/// The anchor that mdBook gives a heading.
pub(crate) fn anchor(heading: &str) -> String {
    let slug = heading.to_lowercase().replace(char::is_whitespace, "-");
    slug.chars()
        .filter(|c| c.is_alphanumeric() || ['-', '_'].contains(c))
        .collect()
}

/// Finds a level-two heading by its id, explicit (`{#id}`) or derived, and returns its offset and plain text.
pub(crate) fn section(text: &str, wanted: &str) -> Option<(usize, String)> {
    let mut events = Parser::new_ext(text, OPTIONS).into_offset_iter();
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::Heading { level: pulldown_cmark::HeadingLevel::H2, id, .. }) = event else {
            continue;
        };
        let mut title = String::new();
        for (event, _) in events.by_ref() {
            match event {
                Event::Text(part) | Event::Code(part) => title.push_str(&part),
                Event::End(TagEnd::Heading(_)) => break,
                _ => {}
            }
        }
        if id.map_or_else(|| anchor(&title), String::from) == wanted {
            return Some((range.start, title));
        }
    }
    None
}

/// The text between the heading that [`section`] finds and the next one of that level.
pub(crate) fn section_body(text: &str, wanted: &str) -> Option<Range<usize>> {
    let (heading, _) = section(text, wanted)?;
    let start = text[heading..].find('\n').map_or(text.len(), |end| heading + end);
    let end = text[start..].find("\n## ").map_or(text.len(), |end| start + end);
    Some(start..end)
}

/// A link or image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    /// The URL as written.
    pub to: String,
    /// The one-based line.
    pub line: usize,
}

/// Every link and image in the text.
pub(crate) fn links(text: &str) -> Vec<Link> {
    Parser::new_ext(text, OPTIONS)
        .into_offset_iter()
        .filter_map(|(event, range)| match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                Some(Link { to: dest_url.into_string(), line: line_of(text, range.start) })
            }
            _ => None,
        })
        .collect()
}

/// Finds links to `README.md`. mdBook renames that page to `index.html` but does not update links to it.
pub(crate) fn readme_links(text: &str) -> Vec<Range<usize>> {
    const NAME: &str = "README.md";
    let mut out = Vec::new();
    let is_local = |to: &str| {
        let path = to.split(['#', '?']).next().unwrap_or("");
        !to.contains("://") && (path == NAME || path.ends_with("/README.md"))
    };
    let parser = Parser::new_ext(text, OPTIONS);
    let mut spans: Vec<Range<usize>> = parser
        .reference_definitions()
        .iter()
        .filter(|(_, d)| is_local(&d.dest))
        .map(|(_, d)| d.span.clone())
        .collect();
    for (event, range) in parser.into_offset_iter() {
        if let Event::Start(Tag::Link { dest_url, link_type: pulldown_cmark::LinkType::Inline, .. }) = event
            && is_local(&dest_url)
        {
            spans.push(range);
        }
    }
    for span in spans {
        // The URL follows the label, so take its last occurrence, unless a quoted title repeats it.
        let part = &text[span.clone()];
        let label_end = part.rfind("](").or_else(|| part.find("]:")).unwrap_or(0);
        if let Some(i) = part[label_end..].find(NAME) {
            let start = span.start + label_end + i;
            out.push(start..start + NAME.len());
        }
    }
    out.sort_by_key(|r| r.start);
    out
}

/// The narrow no-break space between a number and its unit.
pub(crate) const BEFORE_UNIT: &str = "\u{202f}";

/// Units that follow a typed number after a space.
const UNITS: &[&str] = &[
    "%", "×", "ns", "µs", "ms", "s", "min", "h", "km", "B", "kB", "KB", "MB", "GB", "TB", "PB", "KiB", "MiB", "GiB",
    "TiB", "MB/s", "GB/s", "Gbit/s", "Mbit/s",
];

/// The spaces between a typed number and its unit, in order.
fn spaces_in(text: &str) -> impl Iterator<Item = usize> {
    text.match_indices(' ').map(|(at, _)| at).filter(|at| {
        let after = &text[at + 1..];
        let unit = after
            .split(|c: char| !(c.is_alphanumeric() || matches!(c, '%' | '×' | '/')))
            .next()
            .unwrap_or("");
        text[..*at].ends_with(|c: char| c.is_ascii_digit()) && UNITS.contains(&unit)
    })
}

/// Finds plain spaces between numbers and units. Headings are skipped so that they stay searchable.
pub(crate) fn unit_spaces(text: &str) -> Vec<Range<usize>> {
    let mut out = Vec::new();
    let mut as_typed = false;
    for (event, range) in Parser::new_ext(text, OPTIONS).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(_) | Tag::Heading { .. }) => as_typed = true,
            Event::End(TagEnd::CodeBlock | TagEnd::Heading(_)) => as_typed = false,
            Event::Text(_) if !as_typed => {
                out.extend(spaces_in(&text[range.clone()]).map(|at| range.start + at..range.start + at + 1));
            }
            _ => {}
        }
    }
    out
}

/// Renders manifest text as one line of HTML. Unless `block` is set, a single paragraph is unwrapped for use inline.
///
/// # Errors
/// Fails if KaTeX rejects a formula.
pub(crate) fn to_html(
    text: &str,
    block: bool,
    mut math: impl FnMut(&str, bool) -> Result<String, String>,
) -> Result<String, String> {
    let mut error = None;
    let mut events = Vec::new();
    for event in Parser::new_ext(text, OPTIONS) {
        let (tex, display) = match event {
            Event::InlineMath(tex) => (tex, false),
            Event::DisplayMath(tex) => (tex, true),
            Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) if !block => {
                events.push(Event::SoftBreak);
                continue;
            }
            Event::Text(words) => {
                let (mut out, mut at) = (String::with_capacity(words.len()), 0);
                for space in spaces_in(&words) {
                    out += &words[at..space];
                    out += BEFORE_UNIT;
                    at = space + 1;
                }
                events.push(Event::Text((out + &words[at..]).into()));
                continue;
            }
            other => {
                events.push(other);
                continue;
            }
        };
        match math(&tex, display) {
            Ok(done) => events.push(Event::InlineHtml(done.into())),
            Err(e) => error = Some(e),
        }
    }
    if let Some(e) = error {
        return Err(e);
    }
    let mut out = String::new();
    pulldown_cmark::html::push_html(&mut out, events.into_iter());
    Ok(html::escape_markdown(&html::one_line(&out)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(text: &str, block: bool) -> String {
        to_html(text, block, |tex, display| Ok(format!("<m d={display}>{tex}</m>"))).unwrap()
    }

    #[test]
    fn code_formulas_and_comments_are_protected() {
        let text = "a `b` c\n\n```rust\nd\n```\n\n    e\n\n~~~\nf\n~~~\n\n$g$ <!-- h --> i\n\n<div>j<!-- k --></div>\n";
        let ranges = protected(text);
        for (letter, expected) in [
            ("a ", false),
            ("`b", true),
            ("d\n", true),
            ("e\n", true),
            ("f\n", true),
            ("g$", true),
            ("h ", true),
            ("i\n", false),
            ("j<", false),
            ("k ", true),
        ] {
            let at = text.find(letter).unwrap();
            assert_eq!(inside(&ranges, at), expected, "{letter}");
        }
    }

    #[test]
    fn lines_are_counted_through_marks() {
        let text = format!("<p>frame</p>\n\n{}# Title\n\nframe\n{}last", line_mark(1), line_mark(2));
        assert_eq!(line_of(&text, text.find("# Title").unwrap()), 1);
        assert_eq!(line_of(&text, text.find("last").unwrap()), 2);
        assert_eq!(line_of("a\nb\nc", 4), 3);
        assert_eq!(without_marks(&text), "<p>frame</p>\n\n# Title\n\nframe\nlast");
    }

    #[test]
    fn a_title_must_open_the_text() {
        assert_eq!(title("# A\n\nb"), Some(0..4));
        assert_eq!(title("b\n\n# A\n"), None);
        assert_eq!(title("## A\n"), None);
    }

    #[test]
    fn a_section_is_found_by_its_id() {
        let text = "## A b\n\n## New *name* {#old}\n\n```\n## C\n```\n\n### D\n";
        assert_eq!(section(text, "a-b"), Some((0, "A b".into())));
        assert_eq!(section(text, "old"), Some((8, "New name".into())));
        for id in ["new-name", "c", "d"] {
            assert_eq!(section(text, id), None, "{id}");
        }
    }

    #[test]
    fn links_carry_their_line() {
        let found = links("a\n[b](c.md)\n\n![d](e.png)\n`[f](g.md)`\n");
        assert_eq!(
            found,
            [
                Link { to: "c.md".into(), line: 2 },
                Link { to: "e.png".into(), line: 4 }
            ]
        );
    }

    #[test]
    fn links_to_a_readme_are_found_where_they_are_written() {
        let text = "[README.md](README.md) [a](../x/README.md#y) [b](https://h/README.md) `[c](README.md)` [d][e]\n\n[e]: ../README.md\n";
        let found: Vec<usize> = readme_links(text).iter().map(|r| r.start).collect();
        let expected = [
            text.find("(README").unwrap() + 1,
            text.find("x/README").unwrap() + 2,
            text.find(": ../README").unwrap() + 5,
        ];
        assert_eq!(found, expected);
    }

    #[test]
    fn a_number_keeps_its_unit() {
        let text = "# 7 s\n\nin 99 % of 1,000 cases, 5 ms; `5 ms` 5 shops\n\n| 3 GB | [2 s](x) |\n|--|--|\n\n    4 s\n";
        let found: Vec<&str> = unit_spaces(text)
            .iter()
            .map(|r| &text[r.start - 1..r.end + 1])
            .collect();
        assert_eq!(found, ["9 %", "5 m", "3 G", "2 s"]);
        assert_eq!(plain("12 h, 12 hosts", false), "12\u{202f}h, 12 hosts");
    }

    #[test]
    fn manifest_texts_become_one_line_of_html() {
        assert_eq!(
            plain("a *b*\n`c` $d$", false),
            "a <em>b</em> <code>c</code> <m d=false>d</m>"
        );
        assert_eq!(
            plain("a\n\n- b\n- c", true),
            "<p>a</p> <ul> <li>b</li> <li>c</li> </ul>"
        );
        assert!(plain("costs \\$5", false).contains("&#36;5"));
        assert!(to_html("$x$", false, |_, _| Err("bad".into())).is_err());
    }
}
