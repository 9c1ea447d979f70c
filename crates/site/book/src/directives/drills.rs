//! Renders the parts of a drill's page, the list of drills and the suggestion after a group of designs.

use super::{Cx, Page, blocks};
use crate::support::html::escape;
use design_schema::page::Figure;
use drill_kit::{Choice, DASHBOARD_NOTE, Drill, Kind, Panel, amount};

/// `{{drill 01 diagram}}`, `{{drill 01 dashboard}}` or `{{drill 01 answer}}`.
pub(super) fn part(cx: &Cx<'_>, args: &str) -> Result<String, String> {
    let (number, part) = args.split_once(' ').unwrap_or((args, ""));
    let drill = cx.catalogue.drill(number)?;
    match part {
        "diagram" => diagram(drill),
        "dashboard" => Ok(dashboard(drill)),
        "answer" => Ok(answer(drill)),
        _ => Err(format!(
            "a drill has no part “{part}”; available: diagram, dashboard, answer"
        )),
    }
}

/// `{{recorded 01 events/rate 55..65}}`: a number from a drill's results, and the range in which the text is true.
pub(super) fn recorded(cx: &Cx<'_>, args: &str) -> Result<String, String> {
    let parse = || {
        let (number, rest) = args.split_once(' ')?;
        let (subject, range) = rest.rsplit_once(' ')?;
        let (low, high) = range.split_once("..")?;
        Some((number, subject, low.parse::<f64>().ok()?, high.parse::<f64>().ok()?))
    };
    let (number, subject, low, high) = parse().ok_or("write it like {{recorded 01 events/rate 55..65}}")?;
    let (value, text) = result(cx.catalogue.drill(number)?, subject).ok_or_else(|| {
        format!("drill {number} has no panel or repair “{subject}”; copy an id or a label from its results.json")
    })?;
    if (low..=high).contains(&value) {
        Ok(escape(&text).replace('$', "&#36;"))
    } else {
        Err(format!(
            "“{subject}” is now {text}, outside {low}..{high}; check that the text still holds"
        ))
    }
}

/// A listed repair's lowest on-time rate, or a panel's mean in its last period or `before` the event.
fn result(drill: &Drill, subject: &str) -> Option<(f64, String)> {
    if let Some(repair) = drill.results.repairs.iter().find(|repair| repair.label == subject) {
        return Some((repair.on_time, format!("{}%", repair.on_time)));
    }
    let (dashboard, before) = (&drill.results.dashboard, subject.strip_suffix(" before"));
    let panel = dashboard.panel(before.unwrap_or(subject))?;
    let line = panel.lines.first()?;
    let phases = dashboard.axis.phases(0..line.values.len());
    let phase = if before.is_some() {
        phases.first()
    } else {
        phases.last()
    };
    let mean = line.mean(phase?.clone())?;
    Some((mean, amount(mean, &panel.unit.replace("req/", "requests/"))))
}

fn diagram(drill: &Drill) -> Result<String, String> {
    let Drill { number, results, .. } = drill;
    let ([(_, narrow), (_, wide)], [head, rows @ ..]) = (&results.diagrams[..], &results.diagram_rows[..]) else {
        return Err(format!(
            "drill {number} has no diagram; run `cargo run -p drills -- record {number}`"
        ));
    };
    let table = blocks::as_table(&Figure { svg: String::new(), head: head.clone(), rows: rows.to_vec() });
    let caption = match drill.spec.kind {
        Kind::Review => "The system at a normal peak. These numbers are calculated, so measurements can differ.",
        Kind::Incident => "The system in its normal state, before the incident.",
    };
    Ok(blocks::drawing(
        &format!("drill-{number}"),
        wide,
        narrow,
        caption,
        &table,
    ))
}

fn dashboard(drill: &Drill) -> String {
    let (heading, about) = match drill.spec.kind {
        Kind::Review => ("The numbers", ""),
        Kind::Incident => (
            "Dashboard",
            "The numbers above a chart are its means for each period, unshaded and shaded. ",
        ),
    };
    format!(
        "<h2 id=\"dashboard\">{heading}</h2><div class=\"drill-observed\">{}<p class=\"dashboard-note\">{about}{}</p></div>",
        // A dollar sign would start a formula, even in an attribute.
        drill.results.dashboard.html().replace('$', "&#36;"),
        escape(DASHBOARD_NOTE)
    )
}

/// Renders the forms, and opens the gate that the page's footer closes.
fn answer(drill: &Drill) -> String {
    let cause = |(Choice { id, label }, number): (&Choice, usize)| {
        let component = id.split_once('/').map(|(component, _)| component);
        let label = match component.and_then(|name| Some((name, label.strip_prefix(name)?))) {
            Some((name, rest)) => format!("<code>{}</code>{}", escape(name), escape(rest)),
            None => escape(label),
        };
        format!(
            "<label class=\"answer-option\"><input type=\"radio\" name=\"cause\" value=\"{}\" required> <span>{number}. {label}</span></label>",
            escape(id)
        )
    };
    let panel = |Panel { id, group, title, .. }: &Panel| {
        format!(
            "<option value=\"{}\">{}: {}</option>",
            escape(id),
            escape(group),
            escape(title)
        )
    };
    format!(
        include_str!("drill.html"),
        number = drill.number,
        question = escape(drill.question()),
        causes = drill.causes().iter().zip(1..).map(cause).collect::<String>(),
        evidence_question = escape(drill.evidence_question()),
        panels = drill.results.dashboard.panels.iter().map(panel).collect::<String>(),
    )
    .replace('\n', " ")
}

fn kind(drill: &Drill) -> &'static str {
    match drill.spec.kind {
        Kind::Review => "Proposal",
        Kind::Incident => "Incident",
    }
}

/// The line above a drill's title.
pub(super) fn kicker(drill: &Drill) -> String {
    format!(
        "<p class=\"kicker drill-kicker\"><b>Drill {}</b> · {} · {} min</p>\n\n",
        drill.number,
        kind(drill),
        drill.spec.minutes
    )
}

fn link(cx: &Cx<'_>, page: &Page, drill: &Drill) -> Option<String> {
    let href = page.href(cx.site.page(&format!("drills/{}.md", drill.number))?);
    Some(format!(
        "<a href=\"{href}\">{} · {}</a>",
        drill.number,
        escape(&drill.spec.title)
    ))
}

/// `{{drills}}`.
pub(super) fn list(cx: &Cx<'_>, page: &Page) -> Result<String, String> {
    let mut items = String::new();
    for drill in &cx.catalogue.drills {
        let number = &drill.number;
        let link = link(cx, page, drill)
            .ok_or_else(|| format!("drill {number} has no page; add drills/{number}.md to SUMMARY.md"))?;
        items += &format!(
            "<li data-drill=\"{number}\">{link} <span>{}</span> <p>{}</p></li>",
            kind(drill),
            escape(&drill.spec.teaser)
        );
    }
    Ok(format!("<ul class=\"drill-list\">{items}</ul>"))
}

/// The paragraph that ends a design's debrief, if any drill follows that design.
pub(super) fn suggestion(cx: &Cx<'_>, page: &Page, design: u32) -> Option<String> {
    let due = cx.catalogue.drills.iter().filter(|drill| drill.spec.after == design);
    let links = due
        .filter_map(|drill| link(cx, page, drill))
        .collect::<Vec<_>>()
        .join(" or ");
    (!links.is_empty()).then(|| format!(
        "<p class=\"sheet\"><b>Try a drill:</b> {links}. It could draw on any design so far, and nobody tells you which.</p>\n\n"
    ))
}
