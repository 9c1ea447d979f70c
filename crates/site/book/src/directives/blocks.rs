//! Renders the block directives that show manifest data: figures, givens, objectives, the class schedule and the design map.

use super::site::Tab;
use super::{Cx, Page, inline};
use crate::content::catalogue::Entry;
use crate::support::html::{escape, one_line};
use design_schema::page::Figure;

/// Figure widths in CSS pixels, for desktop and phone.
pub(super) const WIDE: f64 = 720.0;
pub(super) const NARROW: f64 = 340.0;

/// `{{teaching-notes}}`: a link to each design's notes, which the sidebar doesn't list.
pub(super) fn teaching_notes(cx: &Cx<'_>, page: &Page) -> String {
    let links = cx.catalogue.designs.iter().filter_map(|design| {
        let source = format!("designs/{}/{}", design.manifest.folder(), Tab::Facilitate.file());
        let (href, title) = (page.href(cx.site.page(&source)?), escape(&design.manifest.title));
        Some(format!("<li><a href=\"{href}\">{} {title}</a></li>", design.number()))
    });
    format!(
        "<nav aria-label=\"Teaching notes\"><ul>{}</ul></nav>",
        String::from_iter(links)
    )
}

/// `{{figure 02.architecture Caption.}}`, or `{{figure blocks.raft}}` for a building block.
pub(super) fn figure(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let (name, caption) = args.split_once(' ').unwrap_or((args, ""));
    // SVG ids include the width, so both versions can be on one page.
    let widths = [WIDE, NARROW];
    let ([figure, narrow], path, run) = if let Some(key) = name.strip_prefix("blocks.") {
        let pictures = &cx.catalogue.block_pictures;
        (pictures.draw_for_block(key, widths)?, pictures.path(key), None)
    } else {
        let (design, key) = inline::dotted(cx.catalogue, name)?;
        let (pictures, number) = (&design.pictures, design.number());
        let drawn = pictures.draw(&(cx.simulator, design), &number, key, widths);
        let drawn = drawn.unwrap_or_else(|| cx.simulator.figure(design, key, widths))?;
        (
            drawn,
            pictures.path(key),
            pictures.run(key).map(|knobs| (number, knobs)),
        )
    };
    let caption = page.text(cx, caption, false)?;
    let run = run.map_or_else(String::new, |(number, knobs)| {
        let run = inline::link_to_run(
            cx,
            page,
            &number,
            &knobs,
            "Open this run in the lab",
            "Open in the lab".into(),
        );
        format!("<p class=\"figure-run\">{run}</p>")
    });
    let path = path.map(|path| request_path(cx, page, path));
    let path = path.transpose()?.unwrap_or_default();
    Ok(drawing(
        name,
        &figure.svg,
        &narrow.svg,
        &caption,
        &(path + &as_table(&figure) + &run),
    ))
}

/// Renders the list that explains the numbers on a diagram's arrows.
fn request_path(cx: &Cx<'_>, page: &mut Page, path: &diagrams::RequestPath) -> Result<String, String> {
    let mut items = String::new();
    for step in &path.steps {
        items.push_str(&format!("<li>{}</li> ", page.text(cx, step, false)?));
    }
    let title = escape(&path.title);
    Ok(format!(
        "<div class=\"request-path\"><p>{title}</p> <ol>{items}</ol></div>"
    ))
}

/// Renders both versions of a figure with its caption and footer.
pub(super) fn drawing(name: &str, wide: &str, narrow: &str, caption: &str, below: &str) -> String {
    let caption = if caption.is_empty() {
        String::new()
    } else {
        format!("<figcaption>{caption}</figcaption>")
    };
    format!(
        "<figure class=\"drawing\" data-figure=\"{}\"><div class=\"wide\">{}</div><div class=\"narrow\">{}</div>{caption}{below}</figure>",
        escape(name),
        one_line(wide),
        one_line(narrow)
    )
}

/// Renders a figure's data as an accessible table.
pub(super) fn as_table(figure: &Figure) -> String {
    let cells = |tag: &str, row: &[String]| -> String {
        let cell = |(i, text): (usize, &String)| {
            let (name, scope) = match (tag, i) {
                // An empty cell must not be marked up as a header.
                ("head", _) if text.is_empty() => ("td", ""),
                ("head", _) => ("th", " scope=\"col\""),
                (_, 0) => ("th", " scope=\"row\""),
                _ => ("td", ""),
            };
            format!("<{name}{scope}>{}</{name}>", escape(text))
        };
        row.iter().enumerate().map(cell).collect()
    };
    let rows: String = figure
        .rows
        .iter()
        .map(|r| format!("<tr>{}</tr>", cells("row", r)))
        .collect();
    format!(
        "<details class=\"figure-table\"><summary>Show as a table</summary><div class=\"scroll\"><table><thead><tr>{}</tr></thead><tbody>{rows}</tbody></table></div></details>",
        cells("head", &figure.head)
    )
}

/// `{{givens 02}}`.
pub(super) fn givens(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let design = cx.catalogue.design(args)?;
    let number = design.number();
    let mut rows = String::new();
    for g in &design.manifest.given {
        rows.push_str(&format!(
            "<tr id=\"given-{number}-{}\"><th scope=\"row\">{}</th><td>{}</td></tr>",
            escape(&g.key),
            page.text(cx, &g.what, false)?,
            escape(&inline::given_text(g)),
        ));
    }
    Ok(format!(
        "<div class=\"table-wrapper\"><table class=\"givens\"><caption>Assumptions of the brief</caption>\
         <thead><tr><th scope=\"col\">Assumption</th><th scope=\"col\">Value</th></tr></thead><tbody>{rows}</tbody></table></div>"
    ))
}

/// `{{objectives 02}}`.
pub(super) fn objectives(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let mut items = String::new();
    for o in &cx.catalogue.design(args)?.manifest.objectives {
        items.push_str(&format!("<li>{}</li>", page.text(cx, o, false)?));
    }
    Ok(format!("<ul class=\"objectives\">{items}</ul>"))
}

/// `{{moral 02}}`: the takeaway, allowed only in that design's debrief and facilitation notes.
pub(super) fn takeaway(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let design = cx.catalogue.design(args)?;
    let here = &cx.site.pages[page.index()];
    match &here.design {
        Some((folder, Tab::Debrief | Tab::Facilitate)) if *folder == design.manifest.folder() => {}
        _ => {
            return Err(format!(
                "the takeaway of design {args} would give the answer away here; move it to designs/{}/debrief.md or facilitate.md",
                design.manifest.folder()
            ));
        }
    }
    Ok(format!(
        "<p class=\"moral\">{}</p>",
        page.text(cx, &design.manifest.takeaway, false)?
    ))
}

/// `{{day 02}}` for a design without a deck: the schedule in its manifest.
pub(super) fn day(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let m = &cx.catalogue.design(args)?.manifest;
    let mut rows = String::new();
    for item in &m.schedule {
        let what = page.text(cx, &item.what, false)?;
        rows.push_str(&format!(
            "<tr><th scope=\"row\">{what}</th><td>{} min</td></tr>",
            item.minutes
        ));
    }
    if rows.is_empty() {
        return Err(format!(
            "design {args} has no class schedule; add a deck.toml beside its design.toml"
        ));
    }
    Ok(format!(
        "<div class=\"table-wrapper\"><table class=\"day\"><caption>Class schedule for design {args}</caption>\
         <thead><tr><th scope=\"col\">Activity</th><th scope=\"col\">Minutes</th></tr></thead><tbody>{rows}</tbody>\
         <tfoot><tr><th scope=\"row\">Total</th><td>{} min</td></tr></tfoot></table></div>",
        m.schedule_minutes()
    ))
}

/// `{{map}}`: designs and the building blocks they are made of.
pub(super) fn map(cx: &Cx<'_>, page: &Page) -> String {
    let designs = &cx.catalogue.designs;
    let mut blocks: Vec<&str> = Vec::new();
    for slug in designs.iter().flat_map(|d| &d.manifest.primers) {
        if !blocks.contains(&slug.as_str()) {
            blocks.push(slug);
        }
    }
    // In the book's own order; those without a page come last, in the order of their first use.
    let order = |slug: &str| {
        cx.site
            .find(std::path::Path::new(&format!("blocks/{slug}.md")))
            .unwrap_or(usize::MAX)
    };
    blocks.sort_by_key(|slug| order(slug));

    let heads: String = blocks
        .iter()
        .map(|slug| {
            format!(
                "<th scope=\"col\" class=\"block\"><span>{}</span></th>",
                page.primer_link(cx, slug)
            )
        })
        .collect();
    let (mut rows, mut list) = (String::new(), String::new());
    for d in designs {
        let (title, minutes) = (title(cx, page, d, ""), d.manifest.self_study_minutes);
        let data = progress_attributes(d);
        let dots: String = blocks
            .iter()
            .map(|slug| match d.manifest.primers.iter().any(|b| b == slug) {
                true => "<td class=\"dot\"><span class=\"uses\" role=\"img\" aria-label=\"uses\">●</span></td>",
                false => "<td class=\"dot\"></td>",
            })
            .collect();
        rows.push_str(&format!(
            "<tr {data}><th scope=\"row\">{title}</th><td class=\"minutes\">{minutes}</td>{dots}</tr>"
        ));
        let names: Vec<String> = d
            .manifest
            .primers
            .iter()
            .map(|b| escape(&cx.site.primer(b).0))
            .collect();
        list.push_str(&format!(
            "<li {data}>{title} · {minutes} min · {}</li>",
            names.join(", ")
        ));
    }
    format!(
        "<div class=\"table-wrapper map-wrapper\"><table class=\"map\"><caption>Designs and the primers that go with them</caption>\
         <thead><tr><th scope=\"col\">Design</th><th scope=\"col\" class=\"minutes\">Minutes</th>{heads}</tr></thead>\
         <tbody>{rows}</tbody></table></div><ul class=\"map-list\">{list}</ul>\
         <p class=\"map-note\">Times are for studying a whole design on your own.</p>"
    )
}

/// The attributes that tell the progress script where to show a design's progress.
pub(super) fn progress_attributes(d: &Entry) -> String {
    format!(
        "data-design=\"{}\" data-steps=\"{}\"",
        d.number(),
        steps_of(d).join(" ")
    )
}

/// The names of a design's steps, in order.
fn steps_of(d: &Entry) -> Vec<&'static str> {
    d.manifest.steps.iter().map(|s| s.kind.word()).collect()
}

/// `{{progress}}`: the container for the panel that imports, exports and clears browser storage.
pub(super) const PROGRESS: &str = "<div class=\"kept needs-script\"></div>";

/// A design's title, linked to its page if it has one.
pub(super) fn title(cx: &Cx<'_>, page: &Page, d: &Entry, query: &str) -> String {
    let text = format!("<b>{}</b> {}", d.number(), escape(&d.manifest.title));
    match cx.site.page(&format!("designs/{}/README.md", d.manifest.folder())) {
        Some(target) => format!("<a href=\"{}{query}\">{text}</a>", page.href(target)),
        None => text,
    }
}
