//! Renders `{{settings}}`: an index of the product settings in the debriefs' “In production” tables.
//!
//! The index is unlocked, so its own text must give nothing away. It takes only the setting and its default, sorts them
//! by name instead of by design, and links each to its row.

use super::scan::{self, Kind};
use super::{Cx, Page, site};
use crate::support::markdown;
use pulldown_cmark::{Event, Parser, Tag};
use std::collections::{BTreeMap, BTreeSet};

/// The headings of the two columns that the index repeats.
const COLUMNS: [&str; 2] = ["Product and setting", "Default"];

/// The source of a row's cells under [`COLUMNS`].
struct Row<'a> {
    /// Where the first cell's text starts.
    offset: usize,
    cell: &'a str,
    default: &'a str,
}

/// The PDF puts the page's path before an anchor, and its names may have at most 127 bytes.
const MAX_ANCHOR_LENGTH: usize = 72;

/// One row of a debrief's table, as Markdown.
struct Setting<'a> {
    product: &'a str,
    /// The rest of the product's cell, or all of it if a version or component qualifies the product.
    name: String,
    /// The name's citations, which are links of their own and so can't be inside its link.
    citations: String,
    default: &'a str,
}

impl<'a> Setting<'a> {
    fn parse(row: &Row<'a>) -> Option<Self> {
        let (product, rest) = row.cell.strip_prefix("**")?.split_once("**")?;
        let mut name = rest
            .strip_prefix(": ")
            .map_or_else(|| format!("{product}{rest}"), String::from);
        let mut citations = String::new();
        let found = scan::scan(&name).0.into_iter().rev();
        for citation in found.filter(|item| matches!(item.kind, Kind::Citation(_))) {
            let start = name[..citation.range.start].trim_end().len();
            citations.insert_str(0, name.drain(start..citation.range.end).as_str());
        }
        Some(Self { product, name, citations, default: row.default })
    }

    /// What identifies it within its product: the names in backticks, if it has any.
    fn key(&self) -> String {
        let names: Vec<_> = self.name.split('`').skip(1).step_by(2).collect();
        if names.is_empty() {
            self.name.to_lowercase()
        } else {
            names.join(" ").to_lowercase()
        }
    }

    /// Its row's anchor, which doesn't change when rows are added or moved. `taken` holds those of the rows above.
    fn anchor(&self, taken: &mut BTreeSet<String>) -> String {
        let text = format!("setting {} {}", self.product.to_lowercase(), self.key());
        let words = text.split(|c: char| !c.is_ascii_alphanumeric());
        let mut anchor = Vec::from_iter(words.filter(|word| !word.is_empty())).join("-");
        while anchor.len() > MAX_ANCHOR_LENGTH {
            anchor.truncate(anchor.rfind('-').unwrap_or_default());
        }
        while !taken.insert(anchor.clone()) {
            anchor.push_str("-again");
        }
        anchor
    }
}

/// Gives each row of a debrief's table the anchor that the index links to.
pub(super) fn with_row_anchors(page: &site::Page, text: String) -> String {
    if !page.is_debrief() {
        return text;
    }
    let (mut out, mut at, mut taken) = (String::new(), 0, BTreeSet::new());
    for row in rows(&text) {
        // The index reports a row that it can't parse.
        let Some(setting) = Setting::parse(&row) else { continue };
        out += &text[at..row.offset];
        out += &format!(
            "<span class=\"setting-row\" id=\"{}\"></span>",
            setting.anchor(&mut taken)
        );
        at = row.offset;
    }
    out + &text[at..]
}

/// Renders a section for each product. A setting that several debriefs discuss is listed once, with a link to each.
pub(super) fn index(cx: &Cx<'_>, page: &mut Page) -> Result<String, String> {
    let mut products: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
    let pages = cx.site.pages.iter().zip(cx.texts);
    let mut debriefs: Vec<_> = pages.filter(|(page, _)| page.is_debrief()).collect();
    // A row that anyone may read is a better target than a locked one.
    debriefs.sort_by_key(|(debrief, _)| debrief.is_assessed_debrief(cx.catalogue));
    for (debrief, text) in debriefs {
        let mut taken = BTreeSet::new();
        for row in rows(text) {
            let setting = Setting::parse(&row).ok_or_else(|| {
                format!(
                    "in {}, “{}” must start with the product's name in bold, as in “**Envoy**: `max_requests`”",
                    cx.src.join(&debrief.source).display(),
                    row.cell
                )
            })?;
            let href = format!("{}#{}", page.href(debrief), setting.anchor(&mut taken));
            let product = (setting.product.to_lowercase(), setting.product);
            let settings = products.entry(product).or_default();
            let (_, hrefs) = settings.entry(setting.key()).or_insert((setting, Vec::new()));
            hrefs.push(href);
        }
    }
    if products.is_empty() {
        let [name, default] = COLUMNS;
        return Err(format!(
            "no essay has a table with the columns “{name}” and “{default}”"
        ));
    }
    let mut out = String::from("<div class=\"settings-index\">\n\n");
    for ((_, product), settings) in &products {
        // A Markdown heading makes each product a search result of its own.
        let anchor = markdown::anchor(product);
        out.push_str(&format!("### {product} {{#settings-{anchor}}}\n\n<dl>"));
        for (setting, hrefs) in settings.values() {
            let mut links = format!("[{}]({}){}", setting.name, hrefs[0], setting.citations);
            links.extend(hrefs[1..].iter().map(|href| format!(" · [another row]({href})")));
            let name = page.text(cx, &links, false)?;
            let default = page.text(cx, setting.default, false)?;
            out.push_str(&format!("<dt>{name}</dt> <dd>Default: {default}</dd> "));
        }
        out.push_str("</dl>\n\n");
    }
    Ok(out + "</div>")
}

/// The rows of every table that has the [`COLUMNS`] side by side.
fn rows(text: &str) -> Vec<Row<'_>> {
    let mut tables: Vec<Vec<Vec<(usize, &str)>>> = Vec::new();
    for (event, range) in Parser::new_ext(text, markdown::OPTIONS).into_offset_iter() {
        match (event, tables.last_mut()) {
            (Event::Start(Tag::Table(_)), _) => tables.push(Vec::new()),
            (Event::Start(Tag::TableHead | Tag::TableRow), Some(table)) => table.push(Vec::new()),
            (Event::Start(Tag::TableCell), Some(table)) => {
                if let Some(row) = table.last_mut() {
                    let cell = text[range.clone()].trim_start();
                    row.push((range.end - cell.len(), cell.trim_end()));
                }
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    for (head, body) in tables.iter().filter_map(|table| table.split_first()) {
        if let Some(column) = head.windows(2).position(|pair| [pair[0].1, pair[1].1] == COLUMNS) {
            found.extend(body.iter().map(|row| {
                let (offset, cell) = row[column];
                Row { offset, cell, default: row[column + 1].1 }
            }));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::tests::book;

    const HEAD: &str = "# Debrief\n\n| Mechanism | Product and setting | Default | Lesson |\n|---|---|---|---|\n";

    fn index(rows: &str) -> Result<String, String> {
        book(&[
            ("products.md", "# Products\n\n{{settings}}\n"),
            ("designs/02-fixture-search/debrief.md", &format!("{HEAD}{rows}")),
        ])
    }

    #[test]
    fn settings_are_sorted_and_listed_once_without_their_lessons() {
        let out = index(
            "| Hedging | **Zed**: `delay` [@dean2013] | 5 | Always set it. |\n\
             | Hedging | **nginx** 1.2: `lock` | `off` | Always set it. |\n\
             | Hedging | **Zed**: `budget` | None | Always set it. |\n\
             | Hedging | **Zed** proxy: `delay` | 5 | Always set it. |\n\n\
             | Policy | Default |\n|---|---|\n| Hedging | Yes |\n",
        )
        .unwrap();
        let position = |part| out.find(part).unwrap_or_else(|| panic!("{part} is not in {out}"));
        let parts = [
            "### nginx {#settings-nginx}",
            "debrief.html#setting-nginx-lock\">nginx 1.2: <code>lock</code></a></dt> <dd>Default: <code>off</code></dd>",
            "### Zed",
            "<dt><a href=\"designs/02-fixture-search/debrief.html#setting-zed-budget\"><code>budget</code></a></dt>",
            "#setting-zed-delay\"><code>delay</code></a>\u{a0}<span class=\"cites\">",
            "#setting-zed-delay-again\">another row</a></dt>",
            "id=\"source-dean2013\"",
        ];
        assert!(parts.map(position).is_sorted(), "{out}");
        assert_eq!(out.matches("<code>delay").count(), 1);
        // In this two-page book, Next leads to the debrief.
        let (index, _) = out.split_once("<nav class=\"reading-path\"").unwrap();
        for spoiler in ["Hedging", "Always"] {
            assert!(!index.contains(spoiler), "{spoiler} is in {out}");
        }
    }

    #[test]
    fn each_row_gets_an_anchor_of_its_own() {
        let rows = "| A | **Zed**: `max.delay` [@dean2013] | 5 | B |\n\
                    | A |**Zed**: `max_delay`| 5 | B |\n\
                    | A | **Zed DB**: the call's deadline [@dean2013] | 5 | B |\n";
        let debrief = book(&[("designs/02-fixture-search/debrief.md", &format!("{HEAD}{rows}"))]).unwrap();
        let index = index(rows).unwrap();
        for anchor in ["zed-max-delay", "zed-max-delay-again", "zed-db-the-call-s-deadline"] {
            assert!(
                debrief.contains(&format!("id=\"setting-{anchor}\"></span>**Zed")),
                "{debrief}"
            );
            assert!(index.contains(&format!("debrief.html#setting-{anchor}\"")), "{index}");
        }
    }

    #[test]
    fn a_long_anchor_ends_at_a_word() {
        let row = format!("| A | **Zed**: {}| 5 | B |\n", "timeout ".repeat(20));
        let anchor = format!("#setting-zed{}\"", "-timeout".repeat(7));
        assert!(index(&row).unwrap().contains(&anchor));
    }

    #[test]
    fn a_row_without_a_product_names_its_debrief() {
        let errors = index("| Hedging | Zed: `delay` | 5 | Set it. |\n").unwrap_err();
        assert!(
            errors.contains("debrief.md, “Zed: `delay`” must start with the product's name in bold"),
            "{errors}"
        );
        assert!(index("").unwrap_err().contains("no essay has a table"));
    }
}
