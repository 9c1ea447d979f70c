//! The `workbook` preprocessor: expands directives, citations and glossary terms.
//!
//! It runs before mdBook's `links` preprocessor, so that line numbers in errors match the source.

mod agenda;
mod answers;
mod blocks;
mod booklet;
mod brief_end;
mod cards;
mod citations;
mod discuss;
mod dispatch;
mod drills;
mod essay;
mod essay_ending;
mod essay_list;
mod frame;
mod guess;
mod holds;
mod inline;
mod interactive;
mod ledger;
mod libraries;
mod live;
pub(crate) mod math;
mod matrix;
mod measured;
mod numbers;
mod outcomes;
mod own_verdict;
pub(crate) mod plain;
pub(crate) mod races;
mod reality;
mod results;
mod review_questions;
mod reviews;
mod scan;
mod settings;
pub(crate) mod site;
mod slides;
mod steps;
mod terms;
#[cfg(test)]
mod tests;
pub(crate) mod widgets;
mod worksheet;

use crate::content::catalogue::{Catalogue, workspace};
use crate::simulation::simulator::{CacheMode, Simulator};
use crate::support::chapter_paths;
use crate::support::finding::{Finding, Findings};
use crate::support::html::escape;
use crate::support::markdown;
use crate::support::repository_url;
use crate::support::spoiler;
use anyhow::Result;
use math::Math;
use mdbook_preprocessor::book::Book;
use mdbook_preprocessor::config::Config;
use mdbook_preprocessor::{Preprocessor, PreprocessorContext};
use site::Site;
use std::path::{Path, PathBuf};
use terms::Glossary;

/// The names of the two sides in the debate of the design whose pages are in this folder.
pub(crate) fn debate_sides(pages: &std::path::Path) -> Option<[String; 2]> {
    let text = std::fs::read_to_string(pages.join(site::Tab::Discuss.file())).ok()?;
    discuss::excerpts::debate(&text).map(|debate| debate.sides)
}

/// The preprocessor.
pub(crate) struct Workbook(pub CacheMode);

impl Preprocessor for Workbook {
    fn name(&self) -> &str {
        "workbook"
    }

    fn run(&self, ctx: &PreprocessorContext, mut book: Book) -> Result<Book> {
        let catalogue = Catalogue::load(&ctx.root)?;
        let simulator = Simulator::new(&ctx.root, self.0.clone());
        let expanded = expand_book(ctx, &mut book, &catalogue, &simulator);
        // An external book must not write to the workspace's cache.
        if workspace(&ctx.root) == ctx.root {
            simulator.save(expanded.is_ok())?;
        }
        chapter_paths::use_slashes(&mut book);
        expanded.map(|()| book)
    }
}

/// Expands every page of a book.
///
/// # Errors
/// Returns the errors from all pages.
pub(crate) fn expand_book(
    ctx: &PreprocessorContext,
    book: &mut Book,
    catalogue: &Catalogue,
    simulator: &Simulator,
) -> Result<()> {
    let as_of = as_of(&ctx.config, &ctx.root)?;
    let math = Math::new(&ctx.config, &ctx.root)?;
    let site = Site::of(book);
    let mut all = Findings::default();
    let url = repository_url::find(&ctx.config);
    book.for_each_chapter_mut(
        |chapter| match repository_url::expand(&chapter.content, url.as_deref()) {
            Ok(text) => chapter.content = text,
            Err((line, message)) => {
                let file = ctx
                    .config
                    .book
                    .src
                    .join(chapter.source_path.clone().unwrap_or_default());
                all.push(Finding::at(file, line, message));
            }
        },
    );
    let glossary = glossary(book, &ctx.config.book.src, &mut all);
    let as_written: Vec<String> = book.chapters().map(|c| c.content.clone()).collect();
    let cx = Cx {
        root: &ctx.root,
        catalogue,
        simulator,
        math: &math,
        site: &site,
        texts: &as_written,
        glossary: &glossary,
        src: &ctx.config.book.src,
        as_of: as_of.as_deref(),
    };
    for d in &catalogue.designs {
        if frame::date(&d.manifest.as_of).is_none() {
            let file = d.file.clone().unwrap_or_else(|| PathBuf::from("design.toml"));
            all.push(Finding::of(
                file,
                format!(
                    "as-of = “{}” is not a valid month; write it as YYYY-MM",
                    d.manifest.as_of
                ),
            ));
        }
    }
    let mut expanded = expand_pages(&cx);
    if let Some(why) = simulator.build_error() {
        anyhow::bail!(why.to_owned());
    }
    book.for_each_chapter_mut(|chapter| {
        let index = chapter.source_path.as_ref().and_then(|source| site.find(source));
        match index.and_then(|index| expanded[index].take()) {
            Some(Ok(text)) => chapter.content = text,
            Some(Err(errors)) => all.extend(errors),
            None => {}
        }
    });
    if !all.is_empty() {
        // KaTeX will not run after a failure, so report its errors now too.
        for (page, text) in site.pages.iter().zip(&as_written) {
            let errors = math::expand(&scan::without_dollars_in_directives(text), |tex, display| {
                math.tex(tex, display)
            })
            .1;
            let file = cx.src.join(&page.source);
            all.extend(errors.into_iter().map(|(line, what)| Finding::at(&file, line, what)));
        }
    }
    all.into_result()?;
    Ok(())
}

/// Parses the glossary, which is empty if the book has no such page.
fn glossary(book: &Book, src: &Path, all: &mut Findings) -> Glossary {
    let page = book
        .chapters()
        .find(|c| c.source_path.as_deref() == Some(Path::new(terms::SOURCE)));
    let Some(page) = page else { return Glossary::default() };
    Glossary::parse(&page.content).unwrap_or_else(|errors| {
        let file = src.join(terms::SOURCE);
        all.extend(errors.into_iter().map(|(line, what)| Finding::at(&file, line, what)));
        Glossary::default()
    })
}

/// Reads `[preprocessor.workbook]`.
fn as_of(config: &Config, root: &Path) -> Result<Option<String>> {
    let table: toml::Table = config.get("preprocessor.workbook")?.unwrap_or_default();
    if let Some(key) = table
        .keys()
        .find(|k| *k != "as-of" && !math::COMMON.contains(&k.as_str()))
    {
        let what = format!("[preprocessor.workbook] has no option “{key}”; available: as-of");
        return Err(Findings::in_book_toml(root, key, what).into());
    }
    match table.get("as-of") {
        None => Ok(None),
        Some(toml::Value::String(s)) if frame::date(s).is_some() => Ok(Some(s.clone())),
        Some(other) => {
            let what = format!("[preprocessor.workbook] as-of = {other} is not a valid month; write it as \"YYYY-MM\"");
            Err(Findings::in_book_toml(root, "as-of", what).into())
        }
    }
}

/// The context shared by all directives in a build.
struct Cx<'a> {
    /// The folder that holds `book.toml`.
    root: &'a Path,
    catalogue: &'a Catalogue,
    simulator: &'a Simulator,
    math: &'a Math,
    site: &'a Site,
    /// Each page's source text, in the order of `site`.
    texts: &'a [String],
    glossary: &'a Glossary,
    /// The source folder, relative to `book.toml`.
    src: &'a Path,
    as_of: Option<&'a str>,
}

/// The page being expanded, and the sources it has cited so far.
struct Page {
    index: usize,
    html: String,
    file: PathBuf,
    cited: Vec<String>,
    /// The number of spoiler sections around the directive being expanded.
    open_spoilers: usize,
}

impl Page {
    fn index(&self) -> usize {
        self.index
    }

    fn file(&self) -> &Path {
        &self.file
    }

    fn cited(&self) -> &[String] {
        &self.cited
    }

    /// Returns the source's number in the page's list.
    fn cite(&mut self, key: &str) -> usize {
        let index = self.cited.iter().position(|cited| cited == key).unwrap_or_else(|| {
            self.cited.push(key.into());
            self.cited.len() - 1
        });
        index + 1
    }

    /// Whether the directive being expanded may give away an answer.
    fn allows_spoilers(&self, cx: &Cx<'_>) -> bool {
        self.open_spoilers > 0 || cx.site.pages[self.index].has_spoilers()
    }

    fn open_spoiler(&mut self, summary: &str) -> String {
        self.open_spoilers += 1;
        spoiler::open(summary)
    }

    fn close_spoiler(&mut self) -> Result<String, String> {
        let outer = self.open_spoilers.checked_sub(1);
        self.open_spoilers = outer.ok_or("{{end spoiler}} has no {{spoiler …}} before it")?;
        Ok(spoiler::close())
    }

    /// The relative URL of another page.
    fn href(&self, to: &site::Page) -> String {
        site::href(&self.html, &to.html)
    }

    /// A building block's title, linked to its page if it has one.
    fn primer_link(&self, cx: &Cx<'_>, slug: &str) -> String {
        match cx.site.primer(slug) {
            (title, Some(target)) => format!("<a href=\"{}\">{}</a>", self.href(target), escape(&title)),
            (title, None) => escape(&title),
        }
    }

    /// Renders manifest text as HTML, expanding citations, facts and givens.
    fn text(&mut self, cx: &Cx<'_>, text: &str, block: bool) -> Result<String, String> {
        let expanded = scan::replace(text, |item| {
            if item.is_block() {
                return Err(
                    "text in a manifest may use {{fact}}, {{given}} and citations, but not block directives".into(),
                );
            }
            self.expand(cx, &item.kind)
        });
        let mut out = citations::attach_marks(&expanded.map_err(|(_, error)| error)?);
        for link in markdown::readme_links(&out).into_iter().rev() {
            out.replace_range(link, "index.md");
        }
        markdown::to_html(out.trim(), block, |tex, display| cx.math.tex(tex, display))
    }
}

/// A page's result, until it is moved into its chapter.
type Expanded = Option<Result<String, Vec<Finding>>>;

/// Expands the pages in parallel. Workers start from the end, where the pages need the most simulation.
fn expand_pages(cx: &Cx<'_>) -> Vec<Expanded> {
    let last_first = cx.texts.iter().enumerate().rev();
    let expanded = cli_support::parallel::map(last_first, |(index, text)| Some(expand_page(cx, index, text)));
    expanded.into_iter().rev().collect()
}

/// Expands one page and adds its header and footer.
fn expand_page(cx: &Cx<'_>, index: usize, text: &str) -> Result<String, Vec<Finding>> {
    let (page, expanded) = expand_text(cx, index, text)?;
    frame::frame(cx, &page, &expanded).map_err(|e| vec![e])
}

/// Expands a page's directives, citations and glossary terms.
fn expand_text(cx: &Cx<'_>, index: usize, text: &str) -> Result<(Page, String), Vec<Finding>> {
    let site_page = &cx.site.pages[index];
    let mut page = Page {
        index,
        html: site_page.html.clone(),
        file: cx.src.join(&site_page.source),
        cited: Vec::new(),
        open_spoilers: 0,
    };
    let text = &settings::with_row_anchors(site_page, text.replace("\r\n", "\n"));
    let text = &discuss::prepare(cx, &page, text)
        .map_err(|(at, what)| vec![Finding::at(&page.file, markdown::line_of(text, at), what)])?;
    let (found, errors) = scan::scan(text);
    let mut findings: Vec<Finding> = errors
        .into_iter()
        .map(|(at, what)| Finding::at(&page.file, markdown::line_of(text, at), what))
        .collect();

    findings.extend(inline::given_as_cited(text, &found).into_iter().map(|at| {
        let how =
            "write a sourced number as plain text with its citation, and put the assumption in a separate sentence";
        Finding::at(
            &page.file,
            markdown::line_of(text, at),
            format!("this sentence has both an assumption and a citation; {how}"),
        )
    }));

    // Collect the replacements: glossary terms, directives and links to README.md.
    let taken: Vec<_> = found.iter().map(|item| item.range.clone()).collect();
    let mut changes = terms::marks(cx, &page, text, &taken);
    for item in found {
        match page.expand(cx, &item.kind) {
            Ok(html) => {
                let lines = text[item.range.clone()].matches('\n').count();
                let html = if item.is_block() {
                    block(text, &item, html, lines)
                } else {
                    with_newlines(&html, lines)
                };
                changes.push((item.range, html));
            }
            Err(what) => findings.push(Finding::at(&page.file, markdown::line_of(text, item.range.start), what)),
        }
    }
    if page.open_spoilers > 0 {
        findings.push(Finding::of(&page.file, "a {{spoiler …}} has no {{end spoiler}}"));
    }
    if !findings.is_empty() {
        return Err(findings);
    }
    changes.extend(
        markdown::readme_links(text)
            .into_iter()
            .map(|r| (r, "index.md".to_string())),
    );
    changes.extend(
        markdown::unit_spaces(text)
            .into_iter()
            .map(|r| (r, markdown::BEFORE_UNIT.to_string())),
    );
    changes.sort_by_key(|(range, _)| range.start);
    let (mut out, mut at) = (String::with_capacity(text.len() * 2), 0);
    for (range, html) in changes {
        if range.start < at {
            continue;
        }
        out.push_str(&text[at..range.start]);
        out.push_str(&html);
        at = range.end;
    }
    out.push_str(&text[at..]);
    if matches!(site_page.design, Some((_, site::Tab::Discuss))) {
        out = discuss::prompts::lay_out(cx, &page, &out)?;
    }
    Ok((page, citations::attach_marks(&out)))
}

/// Ensures that a blank line follows a block's HTML, or Markdown would treat the next lines as HTML too.
fn block(text: &str, item: &scan::Found, html: String, lines: usize) -> String {
    let html = html + &"\n".repeat(lines);
    let after = text[item.range.end..].strip_prefix('\n').unwrap_or("");
    let next = after.split('\n').next().unwrap_or("");
    if next.trim().is_empty() {
        return html;
    }
    let next_line = markdown::line_of(text, item.range.end) + 1;
    format!("{html}\n\n{}", markdown::line_mark(next_line).trim_end())
}

/// Preserves the line count of a wrapped directive by moving its newlines inside the first tag.
fn with_newlines(html: &str, lines: usize) -> String {
    let (mut left, mut quoted, mut done) = (lines, false, false);
    html.chars()
        .map(|c| {
            match c {
                '"' => quoted = !quoted,
                '>' if !quoted => done = true,
                ' ' if !quoted && !done && left > 0 => {
                    left -= 1;
                    return '\n';
                }
                _ => {}
            }
            c
        })
        .collect()
}
