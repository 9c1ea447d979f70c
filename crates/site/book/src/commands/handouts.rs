//! `cargo book handouts`: lists what each agenda needs on paper, and prints it to PDF if Chromium is available.

mod pdf;

use crate::content::catalogue::Catalogue;
use crate::content::days::Days;
use crate::site::build;
use crate::support::html::escape;
use anyhow::{Context, Result, bail};
use cli_support::text::plural;
use std::fs;
use std::path::Path;

pub(crate) use crate::commands::chromium::find_chromium;

/// The index page, relative to the built book.
pub(crate) const LIST: &str = "handouts.html";
/// The folder of the PDFs, beside the list.
pub(crate) const PDFS: &str = "handouts";

const BOOKLET: &str = "instructor/booklet.html";
const SLIDES: &str = "instructor/slides.html";

/// One print job.
struct Handout {
    agenda: String,
    title: &'static str,
    page: &'static str,
    query: String,
    /// The PDF, relative to the built book.
    file: String,
    /// The PDF's length, once it has been printed.
    pages: Option<u32>,
}

fn all(days: &Days) -> Vec<Handout> {
    let jobs = [
        ("booklet", "Booklet", BOOKLET, ""),
        ("takeaways", "Takeaway sheet", BOOKLET, "&takeaways"),
        ("slides", "Slides with notes", SLIDES, "&view=print"),
    ];
    let agendas = days.iter().filter(|day| day.has_booklet());
    agendas
        .flat_map(|day| {
            jobs.map(|(name, title, page, view)| Handout {
                agenda: day.title.clone(),
                title,
                page,
                query: format!("?deck={}{view}", day.name),
                file: format!("{PDFS}/{}-{name}.pdf", day.name),
                pages: None,
            })
        })
        .collect()
}

/// Builds the book and the list into `dest`, prints PDFs if given a Chromium, and returns the number of handouts.
///
/// # Errors
/// Fails if the book does not build or a handout cannot be printed.
pub(crate) fn write(root: &Path, dest: &Path, chromium: Option<&Path>) -> Result<usize> {
    let catalogue = Catalogue::load(root)?;
    let book = build::build(root, dest)?.folder;
    let mut list = all(&catalogue.days);
    list.retain(|handout| book.join(handout.page).is_file());
    if list.is_empty() {
        bail!("this book has no handouts; add an agenda to data/days.toml, and instructor/booklet.md to SUMMARY.md");
    }
    if let Some(chromium) = chromium {
        let folder = book.join(PDFS);
        fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
        for handout in &mut list {
            let file = book.join(&handout.file);
            pdf::print(chromium, &book.join(handout.page), &handout.query, &file)
                .with_context(|| format!("cannot print {} with {}", handout.file, chromium.display()))?;
            handout.pages = Some(pdf::page_count(&fs::read(&file)?));
        }
    }
    fs::write(book.join(LIST), page(&list))?;
    Ok(list.len())
}

fn page(list: &[Handout]) -> String {
    let mut agendas = String::new();
    for jobs in list.chunk_by(|a, b| a.agenda == b.agenda) {
        agendas += &format!("<h2>{}</h2><ul>", escape(&jobs[0].agenda));
        for Handout { title, page, query, file, pages, .. } in jobs {
            agendas += &format!("<li><a href=\"{page}{}\">{title}</a>", escape(query));
            if let Some(pages) = pages {
                let sheets = plural(pages.div_ceil(2) as usize, "sheet");
                agendas += &format!(" (<a href=\"{}\">PDF</a>, {sheets})", escape(file));
            }
            agendas += "</li>";
        }
        agendas += "</ul>\n";
    }
    format!(
        include_str!("handouts/list.html"),
        agendas = agendas,
        booklet = BOOKLET,
        slides = SLIDES
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_agenda_has_three_print_jobs() {
        let days = "day = [{ name = 'x', title = 'A & B', begins = '09:00' }, { name = 'weekly', title = 'W' }, \
                    { name = 'call', title = 'C', begins = '12:00', booklet = false }]";
        let mut list = all(&Days::parse(days).unwrap());
        assert_eq!(list.len(), 3);
        list[0].pages = Some(21);
        let html = page(&list);
        for part in [
            "<h2>A &amp; B</h2>",
            "booklet.html?deck=x\">Booklet</a> (<a href=\"handouts/x-booklet.pdf\">PDF</a>, 11 sheets)",
            "slides.html?deck=x&amp;view=print\">Slides with notes</a></li>",
        ] {
            assert!(html.contains(part), "{part} in {html}");
        }
    }
}
