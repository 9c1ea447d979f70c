//! Runs mdBook in process, and then adds the scripts and metadata to its pages.

use super::MARKER_FILE;
use crate::content::catalogue::Catalogue;
use crate::directives::Workbook;
use crate::directives::math::StrictKatex;
use crate::directives::site::Site;
use crate::simulation::simulator::CacheMode;
use crate::simulation::{exercises, labs};
use crate::site::search_index::{self, SearchIndex};
use crate::site::sitemap::{self, Sitemap};
use crate::site::{edit_links, metadata, play_pages, print, scripts};
use crate::support::finding::{Finding, Findings};
use crate::support::site_url::{self, SiteUrl};
use crate::support::{config, log, spoiler};
use anyhow::Result;
use mdbook::MDBook;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// A summary of the book that was rendered.
pub(super) struct Rendered {
    pub(super) pages: usize,
    /// The notes and warnings that were printed.
    pub(super) notices: Vec<String>,
}

/// Builds into an empty folder.
pub(super) fn into_folder(root: &Path, folder: &Path, cache: CacheMode, compression: labs::Effort) -> Result<Rendered> {
    let mut notices = Vec::new();
    let mut report = |notice: String| {
        eprintln!("{notice}");
        notices.push(notice);
    };
    let config = config::read(root)?;
    config::missing(root, &config)?.into_result()?;
    let src = config.book.src.clone();
    let mut book = MDBook::load_with_config(root, config).map_err(|e| config::summary_error(&src, e))?;
    let site = Site::of(&book.book);
    book.config.build.build_dir = folder.to_path_buf();
    search_index::skip_mdbooks(&mut book.config)?;
    let sitemap = SiteUrl::configured(&book.config).map(|address| Sitemap { site: &site, address });
    if let Some(sitemap) = &sitemap {
        // This is the 404 page's <base>, which the Content-Security-Policy rejects if the scheme or host differs.
        book.config.set(site_url::SETTING, sitemap.address.path())?;
    }
    book.with_preprocessor(Workbook(cache.clone()));
    book.with_preprocessor(StrictKatex);
    let ((result, warnings), labs) = std::thread::scope(|threads| {
        let labs = threads.spawn(|| (labs::Scripts::load(root, compression), labs::stale_notice(root)));
        (log::capture(|| book.build()), labs.join())
    });
    result?;
    let (labs, notice) = labs.unwrap_or_else(|panic| std::panic::resume_unwind(panic));
    let labs = labs?;
    if let Some(labs) = &labs {
        // Discard any scripts that a plain `mdbook build` left among the sources.
        let _ = fs::remove_dir_all(folder.join(labs::SCRIPTS));
        labs.write(folder)?;
    }
    let exercises = exercises::Scripts::load(root, cache, crate::directives::debate_sides)?;
    exercises.write(folder)?;
    if let Some(notice) = notice {
        report(notice);
    }
    let mut all = Findings::default();
    all.extend(warnings.iter().map(|w| warning(root, &src, w)));
    all.into_result()?;

    let printed = folder.join("print.html");
    if let Ok(html) = fs::read_to_string(&printed) {
        let spoiler_pages: Vec<String> = site
            .pages
            .iter()
            .filter(|p| p.has_spoilers())
            .map(|p| p.html.clone())
            .collect();
        let html = spoiler::remove(&html);
        fs::write(&printed, print::without_spoilers(&html, &spoiler_pages))?;
    }
    let catalogue = Catalogue::load(root)?;
    for misfit in catalogue.days.warnings(&catalogue) {
        report(format!("warning: {misfit}"));
    }
    exercises::write_short_links(folder, &catalogue)?;
    play_pages::write(folder, book.config.book.title.as_deref().unwrap_or_default())?;
    let metadata = metadata::of_site(root, &book.config.book, &site, &catalogue)?;
    let search = SearchIndex::write(folder, &book.book, &site, &catalogue)?;
    let pages = site.pages.iter().map(|page| page.html.as_str());
    for page in pages
        .chain(["index.html", "404.html", "print.html"])
        .collect::<BTreeSet<_>>()
    {
        if let Ok(html) = fs::read_to_string(folder.join(page)) {
            let html = search.stamp(&html);
            let html = labs.as_ref().map(|labs| labs.stamp(&html)).unwrap_or(html);
            let mut html = metadata.get(page).map(|metadata| metadata.stamp(&html)).unwrap_or(html);
            if let Some(chapter) = site.at(page) {
                html = edit_links::without_spoilers(&html, chapter);
                html = sitemap.as_ref().map(|map| map.stamp(&html, chapter)).unwrap_or(html);
            }
            fs::write(folder.join(page), exercises.stamp(scripts::without_unused(&html)))?;
        }
    }
    if let Some(sitemap) = &sitemap {
        fs::write(folder.join(sitemap::FILE), sitemap.xml(&catalogue))?;
    }
    fs::write(
        folder.join(MARKER_FILE),
        "Built by `cargo book`, which replaces this entire folder on every build.\n",
    )?;
    Ok(Rendered { pages: site.pages.len(), notices })
}

/// Converts an mdBook warning to an error. The line is known only if the warning names a tag that occurs on one line.
fn warning(root: &Path, src: &Path, message: &str) -> Finding {
    let quoted: Vec<&str> = message.split('`').skip(1).step_by(2).collect();
    let what = message
        .lines()
        .map(str::trim)
        .filter(|l| !l.is_empty())
        .collect::<Vec<_>>()
        .join(" ");
    let Some(page) = quoted.iter().find(|q| q.ends_with(".md")) else {
        return Finding::of("book.toml", format!("mdBook warning: {what}"));
    };
    let mut file = src.join(page);
    if !root.join(&file).is_file() && file.ends_with("index.md") {
        file.set_file_name("README.md");
    }
    let text = fs::read_to_string(root.join(&file)).unwrap_or_default();
    let tag = quoted
        .iter()
        .find_map(|q| q.strip_prefix("</").or_else(|| q.strip_prefix('<'))?.strip_suffix('>'));
    let lines: Vec<usize> = match tag {
        Some(tag) => {
            let close = message.contains("end tag");
            let needle = if close { format!("</{tag}") } else { format!("<{tag}") };
            text.lines()
                .enumerate()
                .filter(|(_, l)| l.contains(&needle))
                .map(|(i, _)| i + 1)
                .collect()
        }
        None => Vec::new(),
    };
    match lines.as_slice() {
        [line] => Finding::at(file, *line, what),
        _ => Finding::of(file, what),
    }
}
