//! Adds each page's header and footer: kicker, tabs, spoiler gate, sources, date and navigation links.

use super::site::Tab;
use super::{Cx, Page, brief_end, drills, essay, essay_ending, reviews};
use crate::content::catalogue::Entry;
use crate::content::predictions::ASSESSED;
use crate::content::short_version::ShortVersion;
use crate::content::sources::Sources;
use crate::support::finding::Finding;
use crate::support::html::escape;
use crate::support::time::duration;
use crate::support::{markdown, reading_time};

/// Wraps an expanded page in its header and footer.
///
/// # Errors
/// Fails if a required part of the page is missing.
pub(super) fn frame(cx: &Cx<'_>, page: &Page, text: &str) -> Result<String, Finding> {
    let here = &cx.site.pages[page.index()];
    let Some((folder, tab)) = &here.design else {
        let drill = here.drill.as_ref().and_then(|number| cx.catalogue.drill(number).ok());
        let review = here.review.as_deref().map(reviews::kicker);
        let kicker = drill.map(drills::kicker).or(review).unwrap_or_default();
        let close = "</details>\n\n".repeat(here.gates());
        let out = format!("{}\n\n{}", text.trim_end(), foot(cx, page, cx.as_of, &close));
        return Ok(match here.has_spoilers() {
            true => format!(
                "<div class=\"not-in-print\">\n\n{kicker}{}{out}</div>\n",
                markdown::line_mark(1)
            ),
            false => out,
        });
    };
    let errors = |line, what: String| Finding::at(page.file(), line, what);
    let design = cx.catalogue.by_folder(folder).ok_or_else(|| {
        let known: Vec<String> = cx.catalogue.designs.iter().map(|d| d.manifest.folder()).collect();
        errors(
            1,
            format!(
                "no design uses the folder {folder}; {}",
                cli_support::suggest::available(folder, known.iter().map(String::as_str))
            ),
        )
    })?;
    let title =
        markdown::title(text).ok_or_else(|| errors(1, "a design’s page must begin with its title (`# …`)".into()))?;
    let end = title.start + text[title].trim_end().len();
    let (head, body) = (text[..end].trim_start(), text[end..].trim_start_matches('\n'));
    let body_line = markdown::line_of(text, text.len() - body.len());

    let is_essay = here.is_essay(cx.catalogue);
    let mut out = String::new();
    if here.has_spoilers() {
        out.push_str("<div class=\"not-in-print\">\n\n");
    }
    if *tab != Tab::Facilitate {
        let time = if is_essay {
            format!("{} min read", reading_time::minutes(text))
        } else {
            study_time(design)
        };
        out.push_str(&kicker(cx, page, design, time));
        out.push_str("\n\n");
    }
    out.push_str(&markdown::line_mark(1));
    if is_essay {
        out.push_str(&essay::heading(head, design));
    } else {
        out.push_str(head);
    }
    out.push_str("\n\n");
    if *tab == Tab::Read {
        out.push_str(&format!(
            "<p class=\"promise\">{}</p>\n\n",
            escape(&design.manifest.summary)
        ));
    }
    if *tab != Tab::Facilitate {
        out.push_str(&tabs(cx, page, design, *tab));
        out.push_str("\n\n");
    }
    let number = design.number();
    let worksheet = cx.site.page(&format!("designs/{folder}/evaluate.md"));
    let worksheet = worksheet.map_or("worksheet".into(), |p| {
        format!("<a href=\"{}\">worksheet</a>", page.href(p))
    });
    if *tab == Tab::Facilitate {
        // There is no gate, because the instructor needs the page at a glance.
        out.push_str(&format!(
            "<p class=\"gate-note\" data-design=\"{number}\">This page is for instructors. It reveals typical answers and common mistakes, so if you are working through the design yourself, commit your {worksheet} first.</p>\n\n"
        ));
    }
    if is_essay {
        out.push_str(&essay::open_gate(design));
    } else if here.is_debrief() {
        out.push_str(&format!(
            "<p class=\"gate-note\" data-design=\"{number}\">This page unlocks once you have committed your {worksheet} and written your verdict.</p>\n\n\
             <details class=\"gate\" data-design=\"{number}\"{ASSESSED}>\n<summary>Show anyway</summary>\n\n"
        ));
    }
    out.push_str(&markdown::line_mark(body_line));
    // What to do next goes before a page's optional part.
    let optional = match tab {
        Tab::Read => dossier(body),
        _ if is_essay => essay_ending::position(body),
        _ => None,
    };
    let ending = is_essay.then(|| essay_ending::render(cx, page, design));
    match optional {
        Some(at) => {
            out.push_str(&body[..at]);
            match &ending {
                Some(ending) => out.push_str(ending),
                None => out.extend([given_note(&body[..at]), &brief_end::render(cx, page, design)]),
            }
            out.push_str(&markdown::line_mark(body_line + body[..at].matches('\n').count()));
            out.push_str(body[at..].trim_end());
            if is_essay {
                out.extend(["\n\n", given_note(body)]);
            }
        }
        None => {
            out.push_str(body.trim_end());
            out.push_str("\n\n");
            out.push_str(given_note(body));
            out.extend(ending);
        }
    }
    out.push_str("\n\n");
    if here.is_debrief() {
        out.extend(drills::suggestion(cx, page, design.manifest.number));
    }
    let close = if here.is_debrief() { "</details>\n\n" } else { "" };
    out.push_str(&foot(cx, page, Some(&design.manifest.as_of), close));
    if here.has_spoilers() {
        out.push_str("</div>\n");
    }
    Ok(out)
}

/// Explains the underline on given numbers, if the page has any.
fn given_note(text: &str) -> &'static str {
    if text.contains("<a class=\"given\"") {
        "<p class=\"given-note\"><span>A number with a dashed underline</span> is an assumption of the brief.</p>\n\n"
    } else {
        ""
    }
}

/// Where the dossier begins.
fn dossier(body: &str) -> Option<usize> {
    markdown::section(body, "the-dossier").map(|(at, _)| at)
}

/// How long the design takes. In its short version, the styles show that time instead.
fn study_time(design: &Entry) -> String {
    let whole = format!("{} min of self-study", design.manifest.self_study_minutes);
    match ShortVersion::of(design) {
        Some(short) => format!(
            "<span class=\"in-whole\">{whole}</span><span class=\"in-short\" hidden>Short version, about {}</span>",
            duration(short.minutes())
        ),
        None => whole,
    }
}

/// `Design 02 · 110 min of self-study · Queues and tails, …`.
fn kicker(cx: &Cx<'_>, page: &Page, design: &Entry, time: String) -> String {
    let m = &design.manifest;
    let mut parts = vec![format!("<b>Design {}</b>", design.number()), time];
    if !m.primers.is_empty() {
        let primers: Vec<String> = m.primers.iter().map(|slug| page.primer_link(cx, slug)).collect();
        parts.push(primers.join(", "));
    }
    format!("<p class=\"kicker\">{}</p>", parts.join(" · "))
}

/// The links between a design's pages. Their attributes describe its short version to the scripts.
fn tabs(cx: &Cx<'_>, page: &Page, design: &Entry, current: Tab) -> String {
    let (folder, number) = (design.manifest.folder(), design.number());
    let items: String = Tab::SHOWN
        .iter()
        .filter_map(|tab| {
            let target = cx.site.page(&format!("designs/{folder}/{}", tab.file()))?;
            let now = if *tab == current { " aria-current=\"page\"" } else { "" };
            Some(format!(
                "<li><a href=\"{}\"{now}>{}</a></li>",
                page.href(target),
                tab.word(target.is_essay(cx.catalogue))
            ))
        })
        .collect();
    let short = ShortVersion::of(design).map_or_else(String::new, |short| {
        format!(
            " data-short-question=\"{}\" data-short-step=\"{}\" data-short-without-code=\"{}\"",
            escape(&short.question.id),
            short.step.kind.word(),
            short.without_code.unwrap_or_default()
        )
    });
    format!("<nav class=\"tabs\" aria-label=\"Pages of design {number}\"{short}><ul>{items}</ul></nav>")
}

/// Renders the footer: sources, the end of any gate, the date and navigation links.
fn foot(cx: &Cx<'_>, page: &Page, as_of: Option<&str>, close: &str) -> String {
    let mut out = String::new();
    if !page.cited().is_empty() {
        let mut items = String::new();
        for key in page.cited() {
            if let Ok(source) = cx.catalogue.sources.get(key) {
                items.push_str(&format!("<li id=\"source-{key}\">{}</li>", source.entry()));
            }
        }
        out.push_str(&format!(
            "<section class=\"sources\" aria-labelledby=\"sources-on-this-page\"><h2 id=\"sources-on-this-page\">Sources on this page</h2>\
             <ol class=\"source-list\">{items}</ol></section>\n\n"
        ));
    }
    out.push_str(close);
    let mut line = as_of
        .and_then(|month| date_note(month, &cx.catalogue.sources, page.cited()))
        .unwrap_or_default();
    if let Some(errata) = cx.site.page("errata.md") {
        line.push_str(&format!(" <a href=\"{}\">Report an error</a>", page.href(errata)));
    }
    if !line.is_empty() {
        out.push_str(&format!("<p class=\"as-of\">{}</p>\n\n", line.trim()));
    }
    out.push_str(&path(cx, page));
    out
}

fn path(cx: &Cx<'_>, page: &Page) -> String {
    let here = &cx.site.pages[page.index()];
    let (previous, next) = cx.site.neighbours(page.index());
    let link = |target: Option<&super::site::Page>, rel: &str, way: &str| {
        let Some(target) = target else { return String::new() };
        let folder = |p: &super::site::Page| p.design.as_ref().map(|(f, _)| f.clone());
        // "Predict" says enough within a design; from elsewhere it needs the design's title.
        let where_to = match &target.design {
            Some((f, tab)) if folder(here).as_ref() != Some(f) && *tab != Tab::Read => {
                let title = cx
                    .catalogue
                    .by_folder(f)
                    .map(|d| d.manifest.title.as_str())
                    .unwrap_or(f);
                format!("{title}: {}", target.title)
            }
            _ => target.title.clone(),
        };
        // Only a script can shut an essay's gate.
        let warning = if target.is_essay(cx.catalogue) {
            "<noscript> (spoilers)</noscript>"
        } else {
            ""
        };
        // Someone who goes from one design to the next is taking the whole course.
        let is_next_brief = here.design.is_some() && rel == "next" && matches!(target.design, Some((_, Tab::Read)));
        let query = if is_next_brief { "?whole" } else { "" };
        format!(
            "<a rel=\"{rel}\" href=\"{}{query}\"><span class=\"way\">{way}</span> <span class=\"where\">{}{warning}</span></a>",
            page.href(target),
            escape(&where_to)
        )
    };
    let (previous, next) = (link(previous, "prev", "Previous"), link(next, "next", "Next"));
    if previous.is_empty() && next.is_empty() {
        return String::new();
    }
    format!("<nav class=\"reading-path\" aria-label=\"Reading path\">{previous} {next}</nav>\n\n")
}

/// Dates a page's figures. `month` can't speak for a cited source that may have been published after it.
pub(super) fn date_note(month: &str, sources: &Sources, cited: &[String]) -> Option<String> {
    let date = date(month)?;
    let newest = cited.iter().filter_map(|key| sources.get(key).ok()?.year).max();
    // A source has only a year, so it could be from December.
    Some(match newest.filter(|year| format!("{year}-12").as_str() > month) {
        Some(year) => {
            format!("Cited figures are as of their sources, the newest from {year}. The rest are as of {date}.")
        }
        None => format!("Figures as of {date}."),
    })
}

/// Formats `2026-11` as `November 2026`, or returns `None` if it is invalid.
pub(super) fn date(text: &str) -> Option<String> {
    const MONTHS: [&str; 12] = [
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    ];
    let (year, month) = text.split_once('-')?;
    let n: usize = month.parse().ok()?;
    let year: u32 = (year.len() == 4).then(|| year.parse().ok())??;
    Some(format!("{} {year}", MONTHS.get(n.checked_sub(1)?)?))
}
