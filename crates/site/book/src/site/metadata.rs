//! Gives each built page its own description and the Open Graph tags that shared links show, gives a design's pages
//! their browser titles, and marks the pages that list answers `noindex`.

use crate::content::catalogue::Catalogue;
use crate::directives::site::{Page, Site, Tab};
use crate::support::data;
use crate::support::finding::{Finding, Findings};
use cli_support::text::html as escape;
use mdbook::config::BookConfig;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

/// The file of descriptions, by path in the source folder.
const FILE: &str = "descriptions.toml";

/// A page's title and description, for someone who sees only a link to it. Only an essay's title, which is its
/// claim, gives away an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Metadata {
    title: String,
    description: String,
    book_title: String,
    /// Whether to replace mdBook's browser title, which is the name in the sidebar, such as "Predict".
    replaces_title: bool,
    /// Whether search engines should omit the page: an answer key, the ledger, teaching notes or an assessed design's
    /// debrief.
    noindex: bool,
}

/// Describes every page, by URL.
///
/// # Errors
/// Fails if the descriptions are invalid, or if one names a page that is not in the book.
pub(crate) fn of_site(
    root: &Path,
    book: &BookConfig,
    site: &Site,
    catalogue: &Catalogue,
) -> Result<BTreeMap<String, Metadata>, Findings> {
    let written = data::load(root, FILE, |text| parse(text, site))?;
    let book_title = book.title.clone().unwrap_or_default();
    let about_book = book.description.clone().unwrap_or_default();
    let mut all = BTreeMap::new();
    for (i, page) in site.pages.iter().enumerate() {
        let derived = of_design_page(page, catalogue)
            .or_else(|| of_drill(page, catalogue))
            .or_else(|| of_review(page, catalogue));
        let (title, description) = match derived {
            Some(both) => both,
            None if i == 0 => (book_title.clone(), about_book.clone()),
            None => (
                page.title.clone(),
                format!("{}, in {book_title}. {about_book}", page.title),
            ),
        };
        let description = written.get(&page.html).cloned().unwrap_or(description);
        let noindex = page.key
            || page.ledger
            || page.is_assessed_debrief(catalogue)
            || matches!(page.design, Some((_, Tab::Facilitate)));
        let replaces_title = page.design.is_some();
        let metadata = Metadata { title, description, book_title: book_title.clone(), replaces_title, noindex };
        if i == 0 {
            // mdBook writes the first chapter a second time as the front page.
            all.insert("index.html".into(), metadata.clone());
        }
        all.insert(page.html.clone(), metadata);
    }
    Ok(all)
}

/// Parses the descriptions, and keys them by URL.
fn parse(text: &str, site: &Site) -> Result<BTreeMap<String, String>, Findings> {
    let by_source: BTreeMap<String, toml::Spanned<String>> =
        toml::from_str(text).map_err(|e| Finding::in_toml(FILE, text, &e))?;
    let by_url = by_source
        .into_iter()
        .map(|(source, description)| match site.page(&source) {
            Some(page) => Ok((page.html.clone(), description.into_inner())),
            None => {
                let line = crate::support::markdown::line_of(text, description.span().start);
                let message = format!("{source} is not in SUMMARY.md; correct the path or remove its description");
                Err(Finding::at(FILE, line, message).into())
            }
        });
    by_url.collect()
}

fn of_review(page: &Page, catalogue: &Catalogue) -> Option<(String, String)> {
    let key = &catalogue.review(page.review.as_ref()?).ok()?.key;
    Some((format!("Design review: {}", key.title), key.teaser.clone()))
}

fn of_drill(page: &Page, catalogue: &Catalogue) -> Option<(String, String)> {
    let drill = catalogue.drill(page.drill.as_ref()?).ok()?;
    Some((
        format!("Drill {}: {}", drill.number, drill.spec.title),
        drill.spec.teaser.clone(),
    ))
}

/// The title and description of one of a design's six standard pages.
fn of_design_page(page: &Page, catalogue: &Catalogue) -> Option<(String, String)> {
    let (folder, tab) = page.design.as_ref()?;
    let design = catalogue.by_folder(folder)?;
    let name = format!("{} {}", design.number(), design.manifest.title);
    let (title, purpose) = match tab {
        Tab::Read => (name, design.manifest.summary.as_str()),
        Tab::Evaluate => (
            format!("{name}: predict"),
            "Commit your predictions, then test them in the simulator.",
        ),
        Tab::Discuss => (
            format!("{name}: discuss"),
            "Weigh a real system’s choices, and vote in a debate.",
        ),
        Tab::Exercise => (
            format!("{name}: exercise"),
            "Test your judgement in short Rust exercises that run in the browser.",
        ),
        Tab::Debrief if page.is_essay(catalogue) => (
            page.heading.clone(),
            "An essay that works out the answer, with results from a simulator.",
        ),
        Tab::Debrief => (
            format!("{name}: debrief"),
            "The explanation, which unlocks once you have committed your predictions.",
        ),
        Tab::Facilitate => (
            format!("{name}: teaching notes"),
            "Notes for instructors, which contain spoilers.",
        ),
    };
    Some((title, format!("{} {purpose}", catalogue.question(design))))
}

impl Metadata {
    /// For a page that only leads to another, so search engines should omit it.
    pub(crate) fn of_forwarding_page(title: String, description: String, book_title: &str) -> Self {
        Self { title, description, book_title: book_title.into(), replaces_title: true, noindex: true }
    }

    /// Replaces the description that mdBook gives every page, and adds the other tags.
    pub(crate) fn stamp(&self, html: &str) -> String {
        let mut tags = vec![
            ("description", self.description.as_str()),
            ("og:type", "website"),
            ("og:site_name", &self.book_title),
            ("og:title", &self.title),
            ("og:description", &self.description),
            ("twitter:card", "summary"),
        ];
        if self.noindex {
            tags.push(("robots", "noindex"));
        }
        let mut html = set_tags(html, &tags);
        if let Some(old) = browser_title(&html).filter(|_| self.replaces_title) {
            html.replace_range(old, &escape(&format!("{} - {}", self.title, self.book_title)));
        }
        html
    }
}

/// Where the text of a page's `<title>` is. A figure's `<title>` is in the body, and doesn't count.
pub(crate) fn browser_title(html: &str) -> Option<Range<usize>> {
    let (head, _) = html.split_once("</head>")?;
    Some(head.find("<title>")? + "<title>".len()..head.find("</title>")?)
}

/// Adds `<meta>` tags to a page's head. They replace any with the same keys, each of which must be on its own line.
pub(crate) fn set_tags(html: &str, tags: &[(&str, &str)]) -> String {
    let Some((head, body)) = html.split_once("</head>") else {
        return html.to_owned();
    };
    let start = |key: &str| {
        let attribute = if key.starts_with("og:") { "property" } else { "name" };
        format!("<meta {attribute}=\"{key}\" ")
    };
    let is_replaced = |line: &str| tags.iter().any(|(key, _)| line.trim_start().starts_with(&start(key)));
    let mut out: String = head.split_inclusive('\n').filter(|line| !is_replaced(line)).collect();
    for (key, content) in tags {
        out.push_str(&format!("{}content=\"{}\">\n", start(key), escape(content)));
    }
    out + "</head>" + body
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use mdbook_preprocessor::book::{Book, BookItem, Chapter};

    const DEBRIEF: &str = "designs/02-fixture-search/debrief.md";
    const PAGE: &str = "# A `p99` < 1 s {#old}\n\nThe answer is 42.";

    fn describe(descriptions: &str) -> Result<BTreeMap<String, Metadata>, String> {
        describe_with(descriptions, &fixture::catalogue())
    }

    fn describe_with(descriptions: &str, catalogue: &Catalogue) -> Result<BTreeMap<String, Metadata>, String> {
        let root = tempfile::tempdir().unwrap();
        std::fs::write(root.path().join(FILE), descriptions).unwrap();
        let chapters = [
            ("Front", "front.md"),
            ("A", "a/README.md"),
            ("B", "b.md"),
            ("Debrief", DEBRIEF),
            ("Teaching", "designs/02-fixture-search/facilitate.md"),
            ("Key", "instructor/a-key.md"),
        ]
        .map(|(title, path)| Chapter::new(title, PAGE.into(), path, vec![]));
        let ledger = Chapter::new("Ledger", "# Ledger\n\n{{ledger}}\n".into(), "ledger.md", vec![]);
        let items = chapters.into_iter().chain([ledger]).map(BookItem::Chapter);
        let site = Site::of(&Book::new_with_items(items.collect()));
        let mut book = BookConfig::default();
        (book.title, book.description) = (Some("Book".into()), Some("A workbook.".into()));
        of_site(root.path(), &book, &site, catalogue).map_err(|e| e.to_string())
    }

    #[test]
    fn each_kind_of_page_gets_its_own_description() {
        let all = describe("\"a/README.md\" = \"About A.\"").unwrap();
        let descriptions = ["index.html", "a/index.html", "b.html"].map(|url| all[url].description.as_str());
        assert_eq!(descriptions, ["A workbook.", "About A.", "B, in Book. A workbook."]);
        let debrief = &all["designs/02-fixture-search/debrief.html"];
        assert!(!debrief.description.contains("42"), "{debrief:?}");
    }

    #[test]
    fn an_essay_is_titled_by_its_claim_unless_its_design_is_assessed() {
        let stamp = |catalogue: &Catalogue| {
            let all = describe_with("", catalogue).unwrap();
            all["designs/02-fixture-search/debrief.html"].stamp("<head><title>Debrief - Book</title>\n</head>")
        };
        let mut catalogue = fixture::catalogue();
        let html = stamp(&catalogue);
        assert!(html.contains("<title>A p99 &lt; 1 s - Book</title>"), "{html}");
        assert!(html.contains("\"og:title\" content=\"A p99 &lt; 1 s\""), "{html}");
        catalogue.designs[0].predictions.assessed = true;
        let html = stamp(&catalogue);
        assert!(
            html.contains(": debrief - Book</title>") && html.contains("noindex"),
            "{html}"
        );
        assert!(!html.contains("p99"), "{html}");
    }

    #[test]
    fn only_keys_teaching_notes_and_the_ledger_are_hidden_from_search_engines() {
        let tag = "<meta name=\"robots\" content=\"noindex\">";
        let mut all = describe("").unwrap();
        all.retain(|_, page| page.stamp("<head>\n</head>").contains(tag));
        assert_eq!(
            Vec::from_iter(all.keys()),
            [
                "designs/02-fixture-search/facilitate.html",
                "instructor/a-key.html",
                "ledger.html"
            ]
        );
    }

    #[test]
    fn a_description_of_a_missing_page_names_its_line() {
        let error = describe("\n\"gone.md\" = \"Gone.\"").unwrap_err();
        assert!(
            error.starts_with("descriptions.toml:2: gone.md is not in SUMMARY.md"),
            "{error}"
        );
    }

    #[test]
    fn stamping_replaces_the_shared_description_and_escapes_text() {
        let all = describe("\"b.md\" = 'Say \"a < b\".'").unwrap();
        let html = all["b.html"].stamp("<head>\n<meta name=\"description\" content=\"Shared\">\n</head>");
        assert!(!html.contains("Shared"), "{html}");
        assert_eq!(
            html.matches("content=\"Say &quot;a &lt; b&quot;.\"").count(),
            2,
            "{html}"
        );
    }
}
