//! `cargo book check`: lints the built HTML for problems that the build does not detect.

mod css;
mod links;
mod page;
mod structure;
#[cfg(test)]
mod tests;
mod wording;

use crate::content::catalogue::Catalogue;
use crate::directives::site::Site;
use crate::support::finding::{Finding, Findings};
use crate::support::html::{Token, tokens};
use anyhow::Result;
use mdbook::MDBook;
use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

/// The result of a check.
#[derive(Debug, Default)]
pub(crate) struct Report {
    /// The number of pages checked.
    pub pages: usize,
    /// The number of links, images, scripts and style sheets checked.
    pub links: usize,
    /// The problems found.
    pub findings: Findings,
}

/// Checks the book built from `root` into `folder`.
///
/// # Errors
/// Fails if a file cannot be read. Problems in the book go in the report.
pub(crate) fn check(root: &Path, folder: &Path) -> Result<Report> {
    let config = crate::support::config::read(root)?;
    let catalogue = Catalogue::load(root)?;
    check_with(root, folder, &catalogue, config)
}

/// Runs the checks that need no built book.
///
/// # Errors
/// Fails if a file cannot be read, or with the problems found.
pub(crate) fn check_sources(root: &Path) -> Result<()> {
    let mut all = Findings::default();
    wording::check(root, &mut all)?;
    Ok(all.into_result()?)
}

fn check_with(root: &Path, folder: &Path, catalogue: &Catalogue, config: mdbook::config::Config) -> Result<Report> {
    let src = config.book.src.clone();
    let site = Site::of(&MDBook::load_with_config(root, config)?.book);
    let book = BuiltBook::read(root, folder, &src, &site)?;
    let mut report = Report { pages: book.pages.len(), ..Report::default() };
    let mut all = Findings::default();
    let mut inspect = |page: &HtmlPage, all: &mut Findings| {
        let tokens = tokens(&page.text);
        page::check(page, &tokens, catalogue, &site, all);
        report.links += links::check(&book, page, &tokens, &site, all) + css::check_page(page, &tokens, all);
    };
    // The front page duplicates the first chapter, with the same links unless that chapter is in a subfolder.
    let is_copy = |page: &HtmlPage| {
        page.name == "index.html"
            && site
                .pages
                .first()
                .is_some_and(|p| !p.html.contains('/') && p.html != page.name)
    };
    for page in book.pages.values().filter(|p| !p.is_print() && !is_copy(p)) {
        inspect(page, &mut all);
    }
    // The print page repeats every chapter, so it would repeat their errors too.
    if all.is_empty()
        && let Some(print) = book.pages.get("print.html")
    {
        inspect(print, &mut all);
    }
    report.links += css::check_sheets(&book, &mut all)?;
    structure::check(root, &src, &book, &site, catalogue, &mut all)?;
    wording::check(root, &mut all)?;
    report.findings = match all.into_result() {
        Ok(()) => Findings::default(),
        Err(found) => found,
    };
    Ok(report)
}

/// One page of the built book.
struct HtmlPage {
    /// The URL relative to the book's root.
    name: String,
    text: String,
    ids: HashSet<String>,
    /// The Markdown file that it comes from, relative to the folder of `book.toml`, and its text.
    source: Option<(PathBuf, String)>,
}

impl HtmlPage {
    /// A finding in the page's Markdown source, or in the HTML if it has no source.
    fn finding(&self, line: Option<usize>, message: String) -> Finding {
        let file = match &self.source {
            Some((file, _)) => file.clone(),
            None => PathBuf::from(&self.name),
        };
        Finding { file, line, message }
    }

    /// The first source line that contains `text`.
    fn line_with(&self, text: &str) -> Option<usize> {
        let (_, source) = self.source.as_ref()?;
        source.lines().position(|l| l.contains(text)).map(|i| i + 1)
    }

    /// The folder that its relative URLs start from.
    fn folder(&self) -> &str {
        self.name.rsplit_once('/').map_or("", |(folder, _)| folder)
    }

    fn is_print(&self) -> bool {
        self.name == "print.html"
    }
}

/// A built book in memory.
struct BuiltBook {
    folder: PathBuf,
    pages: BTreeMap<String, HtmlPage>,
}

impl BuiltBook {
    fn read(root: &Path, folder: &Path, src: &Path, site: &Site) -> Result<Self> {
        let mut files = Vec::new();
        walk(folder, &mut |file| {
            if file.extension().is_some_and(|e| e == "html") {
                files.push(file.to_path_buf());
            }
        })?;
        let mut pages = BTreeMap::new();
        for file in files {
            let name = slash_path(file.strip_prefix(folder)?);
            let text = std::fs::read_to_string(&file)?;
            let of_page = site.pages.iter().find(|p| p.html == name);
            // mdBook writes the first chapter a second time as the front page.
            let of_page = of_page.or_else(|| site.pages.first().filter(|_| name == "index.html"));
            let source = of_page.and_then(|p| {
                let file = src.join(&p.source);
                std::fs::read_to_string(root.join(&file)).ok().map(|t| (file, t))
            });
            let ids = ids(&tokens(&text)).into_iter().collect();
            pages.insert(name.clone(), HtmlPage { name, text, ids, source });
        }
        Ok(Self { folder: folder.to_path_buf(), pages })
    }
}

/// Every id on a page, including duplicates.
fn ids(tokens: &[Token<'_>]) -> Vec<String> {
    tokens
        .iter()
        .filter_map(|t| match t {
            Token::Open(tag) => tag.attr("id").map(str::to_owned),
            _ => None,
        })
        .filter(|id| !id.is_empty())
        .collect()
}

/// Visits every file below a folder, sorted by name.
fn walk(folder: &Path, visit: &mut impl FnMut(&Path)) -> std::io::Result<()> {
    for entry in walkdir::WalkDir::new(folder).sort_by_file_name() {
        let path = entry?.into_path();
        if path.is_file() {
            visit(&path);
        }
    }
    Ok(())
}

/// Formats a path with forward slashes on every platform.
fn slash_path(path: &Path) -> String {
    path.components()
        .map(|c| c.as_os_str().to_string_lossy())
        .collect::<Vec<_>>()
        .join("/")
}
