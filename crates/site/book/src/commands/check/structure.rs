//! Checks across pages: unlisted pages, incomplete designs, repeated titles, leaked answers and missing labs.

use super::{BuiltBook, slash_path, walk};
use crate::content::catalogue::Catalogue;
use crate::directives::site::{Page, Site, Tab};
use crate::directives::widgets::cited_by;
use crate::simulation::labs;
use crate::site::metadata;
use crate::support::finding::{Finding, Findings};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Runs all the checks.
pub(super) fn check(
    root: &Path,
    src: &Path,
    book: &BuiltBook,
    site: &Site,
    catalogue: &Catalogue,
    all: &mut Findings,
) -> std::io::Result<()> {
    unlisted(root, src, site, all)?;
    designs(root, src, site, catalogue, all);
    browser_titles(book, site, all);
    search(book, site, all)?;
    keys(root, src, site, all);
    lab_scripts(root, book, all);
    Ok(())
}

/// Reports pages that `SUMMARY.md` does not list.
fn unlisted(root: &Path, src: &Path, site: &Site, all: &mut Findings) -> std::io::Result<()> {
    let text = root.join(src);
    walk(&text, &mut |file| {
        let name = file.strip_prefix(&text).unwrap_or(file);
        let is_page = name.extension().is_some_and(|e| e == "md")
            && name != Path::new("SUMMARY.md")
            && name != Path::new("404.md");
        if is_page && site.find(name).is_none() {
            all.push(Finding::of(src.join(name), "this page is not listed in SUMMARY.md"));
        }
    })
}

fn designs(root: &Path, src: &Path, site: &Site, catalogue: &Catalogue, all: &mut Findings) {
    for d in &catalogue.designs {
        let m = &d.manifest;
        // A design with no pages is not part of this book.
        let shown = site
            .pages
            .iter()
            .any(|p| p.design.as_ref().is_some_and(|(f, _)| *f == m.folder()));
        if !shown {
            continue;
        }
        let file = d
            .file
            .clone()
            .unwrap_or_else(|| format!("design.toml of {}", m.folder()).into());
        let text = d
            .file
            .as_ref()
            .and_then(|f| std::fs::read_to_string(root.join(f)).ok())
            .unwrap_or_default();
        let at = |word: &str| {
            text.lines()
                .position(|l| l.contains(&format!("\"{word}\"")))
                .map(|i| i + 1)
        };
        for tab in Tab::SHOWN.into_iter().chain([Tab::Facilitate]) {
            let page = format!("designs/{}/{}", m.folder(), tab.file());
            if site.page(&page).is_none() {
                all.push(Finding::of(
                    src.join("SUMMARY.md"),
                    format!("design {} is missing the page {page}", d.number()),
                ));
            }
        }
        for slug in &m.primers {
            if site.page(&format!("blocks/{slug}.md")).is_none() {
                let message = format!("the primer “{slug}” has no page blocks/{slug}.md in SUMMARY.md");
                all.push(Finding { file: file.clone(), line: at(slug), message });
            }
        }
        for key in &m.sources {
            if let Err(message) = catalogue.sources.get(key) {
                all.push(Finding { file: file.clone(), line: at(key), message });
            }
        }
    }
    // An external book does not need the sources of every model.
    for model in catalogue.models.iter().filter(|_| root.join("crates/models").is_dir()) {
        for (key, _) in cited_by(model) {
            if let Err(message) = catalogue.sources.get(&key) {
                all.push(Finding::of("crates/models", format!("model {}: {message}", model.id)));
            }
        }
    }
}

/// Tabs, bookmarks and search engines must be able to tell the designs' pages apart.
fn browser_titles(book: &BuiltBook, site: &Site, all: &mut Findings) {
    let mut seen = BTreeMap::new();
    let pages = site.pages.iter().filter(|page| page.design.is_some());
    for page in pages.filter_map(|page| book.pages.get(&page.html)) {
        let Some(title) = metadata::browser_title(&page.text).map(|range| &page.text[range]) else {
            continue;
        };
        if let Some(other) = seen.insert(title, &page.name) {
            let message = format!("its browser title, “{title}”, is also that of {other}; each must be distinct");
            all.push(page.finding(Some(1), message));
        }
    }
}

/// No search result may lead to an answer.
fn search(book: &BuiltBook, site: &Site, all: &mut Findings) -> std::io::Result<()> {
    walk(&book.folder, &mut |file| {
        let name = slash_path(file.strip_prefix(&book.folder).unwrap_or(file));
        if !name.starts_with("searchindex") || !name.ends_with(".js") {
            return;
        }
        let index = std::fs::read_to_string(file).unwrap_or_default();
        for page in site
            .pages
            .iter()
            .filter(|p| p.has_spoilers() && index.contains(&p.html))
        {
            all.push(Finding::of(
                &name,
                format!("{} contains answers but is in the search index", page.html),
            ));
        }
    })
}

/// Learners' pages must not link to an answer key.
fn keys(root: &Path, src: &Path, site: &Site, all: &mut Findings) {
    let keys: Vec<&str> = site
        .pages
        .iter()
        .filter(|p| p.key)
        .filter_map(|p| p.source.file_name()?.to_str())
        .collect();
    let learners = |p: &&Page| {
        let teaches = p.source.starts_with("instructor") || matches!(p.design, Some((_, Tab::Facilitate)));
        !teaches
    };
    for page in site.pages.iter().filter(learners) {
        let file = src.join(&page.source);
        let text = std::fs::read_to_string(root.join(&file)).unwrap_or_default();
        for (i, line) in text.lines().enumerate() {
            for key in keys.iter().filter(|key| line.contains(**key)) {
                let message = format!("links to {key}, which is for instructors only");
                all.push(Finding::at(&file, i + 1, message));
            }
        }
    }
}

/// Reports lab scripts that a page needs and the book lacks.
fn lab_scripts(root: &Path, book: &BuiltBook, all: &mut Findings) {
    // Stale modules cannot include a new design. The build has already printed a notice about them.
    let stale = labs::modules_folder(root).map(|folder| labs::stale_modules(root, &folder));
    let Ok(stale) = stale.unwrap_or(Ok(Vec::new())) else {
        return;
    };
    let mut scripts = BTreeSet::new();
    for page in book.pages.values() {
        let labs = page.text.split("<design-lab name=\"").skip(1);
        scripts.extend(labs.filter_map(|rest| Some(format!("{}.js", rest.split('"').next()?))));
        for (tag, script) in [
            ("<block-calculator", "calculators.js"),
            ("<own-system", "system.js"),
            ("<form class=\"drill-form", "system.js"),
            ("<div class=\"workspace\"", "steps.js"),
        ] {
            scripts.extend(page.text.contains(tag).then(|| script.into()));
        }
    }
    for name in stale {
        scripts.remove(&format!("{name}.js"));
    }
    for script in scripts.iter().map(|name| format!("{}/{name}", labs::SCRIPTS)) {
        if !book.folder.join(&script).is_file() {
            all.push(Finding::of(
                script,
                "does not exist, but a page needs it; run `cargo xtask regenerate NAME`",
            ));
        }
    }
}
