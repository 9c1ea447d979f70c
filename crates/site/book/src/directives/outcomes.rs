//! Renders the reality checks that record outcomes: `{{reality R8}}` and `{{parameter R8.writes}}`.
//!
//! The first can select columns, as in `{{reality R9 kill-lost kill-twice}}`.

use super::guess::{Measured, Question};
use super::reality::date;
use super::{Cx, Page};
use crate::content::outcomes::{Case, Cell, Column, FOLDER, Report};
use crate::support::html::escape;
use cli_support::suggest;
use cli_support::text::plural;

/// The report that a directive's arguments name, if it records outcomes.
pub(super) fn report<'a>(cx: &Cx<'a>, args: &str) -> Option<&'a Report> {
    let check = args.split([' ', '.']).next()?;
    cx.catalogue.outcomes.iter().find(|report| report.check == check)
}

/// `{{parameter R8.writes}}`: a parameter of the recorded run, without its unit.
pub(super) fn parameter(cx: &Cx<'_>, args: &str) -> Result<String, String> {
    let (check, name) = args.split_once('.').ok_or("write it like {{parameter R8.writes}}")?;
    let report = report(cx, check).ok_or_else(|| format!("{FOLDER} has no report for “{check}”"))?;
    let value = report.setting.get(name).ok_or_else(|| {
        let known = report.setting.keys().map(String::as_str);
        format!("{check} has no parameter “{name}”; {}", suggest::available(name, known))
    })?;
    let digits = value
        .to_string()
        .split_once('.')
        .map_or(0, |(_, decimals)| decimals.len());
    Ok(figures::number(*value, digits, ""))
}

/// The cells for the reader to predict. Each name is a `case.column` or a whole column, and none means every cell.
pub(super) fn questions(
    cx: &Cx<'_>,
    page: &mut Page,
    report: &Report,
    names: &[&str],
) -> Result<Vec<Question>, String> {
    let whole = |column| report.cases.iter().map(move |case| (case, column));
    let mut cells = Vec::new();
    if names.is_empty() {
        cells.extend(report.columns.iter().flat_map(whole));
    }
    for name in names {
        match name.split_once('.') {
            Some((row, id)) => cells.push((case(report, row)?, column(report, id)?)),
            None => cells.extend(whole(column(report, name)?)),
        }
    }
    if cells.windows(2).any(|pair| pair[0].1.choices != pair[1].1.choices) {
        return Err("these columns have different outcomes; name some that share theirs".into());
    }
    let question = |(case, column): (&Case, &Column)| {
        let mut subject = page.text(cx, &case.label, false)?;
        if !case.product.is_empty() {
            subject = format!("{}: {subject}", escape(&case.product));
        }
        Ok(Question {
            id: format!("{}.{}", case.id, column.id),
            label: format!("{subject} <b class=\"ready\">{}?</b>", escape(&column.title)),
            measured: Measured::Outcome {
                outcome: cell(case, column)?.outcome.clone(),
                choices: column.choices.clone(),
            },
        })
    };
    cells.into_iter().map(question).collect()
}

/// The table of outcomes, each with the range of its runs.
pub(super) fn measured(cx: &Cx<'_>, page: &mut Page, report: &Report, args: &str) -> Result<String, String> {
    let versions: String = report
        .versions
        .iter()
        .map(|(name, version)| format!("{name} {version}, "))
        .collect();
    let runs = report
        .setting
        .get("trials")
        .ok_or("the report has no number of trials")?;
    let caption = format!(
        "Measured in {} on {}: the same outcome in {}, with the range of their values; {versions}{}, {}",
        report.check,
        date(&report.check, &report.date)?,
        plural(*runs as usize, "run"),
        plural(report.machine.cores as usize, "core"),
        report.machine.system
    );
    let result = |case: &Case, column: &Column| {
        let cell = cell(case, column)?;
        let range = if cell.high == 0.0 {
            String::new()
        } else {
            format!(" <span class=\"ready\">{}</span>", escape(&column.range(cell)))
        };
        Ok(format!("{}{range}", escape(&cell.outcome)))
    };
    table(cx, page, report, &columns(report, args)?, &caption, result)
}

/// The columns that are named after the check, or all of them.
fn columns<'a>(report: &'a Report, args: &str) -> Result<Vec<&'a Column>, String> {
    let Some((_, ids)) = args.split_once(' ') else {
        return Ok(report.columns.iter().collect());
    };
    ids.split_whitespace().map(|id| column(report, id)).collect()
}

fn column<'a>(report: &'a Report, id: &str) -> Result<&'a Column, String> {
    report.columns.iter().find(|column| column.id == id).ok_or_else(|| {
        let known = report.columns.iter().map(|column| column.id.as_str());
        format!(
            "{} has no column “{id}”; {}",
            report.check,
            suggest::available(id, known)
        )
    })
}

fn case<'a>(report: &'a Report, id: &str) -> Result<&'a Case, String> {
    report.cases.iter().find(|case| case.id == id).ok_or_else(|| {
        let known = report.cases.iter().map(|case| case.id.as_str());
        format!("{} has no case “{id}”; {}", report.check, suggest::available(id, known))
    })
}

fn cell<'a>(case: &'a Case, column: &Column) -> Result<&'a Cell, String> {
    case.cells.get(&column.id).ok_or_else(|| {
        format!(
            "{} has no “{}” result; record the report with --power-cut",
            case.id, column.id
        )
    })
}

/// A row for each case, grouped by product.
fn table(
    cx: &Cx<'_>,
    page: &mut Page,
    report: &Report,
    columns: &[&Column],
    caption: &str,
    cell: impl Fn(&Case, &Column) -> Result<String, String>,
) -> Result<String, String> {
    let mut html = format!(
        "<div class=\"table-wrapper\"><table class=\"reality outcomes\"><caption>{}</caption><thead><tr><th scope=\"col\">Case</th>",
        escape(caption)
    );
    for column in columns {
        html += &format!("<th scope=\"col\">{}</th>", escape(&column.title));
    }
    html += "</tr></thead>";
    for group in report.cases.chunk_by(|a, b| a.product == b.product) {
        html += "<tbody>";
        if !group[0].product.is_empty() {
            html += &format!(
                "<tr><th scope=\"rowgroup\" colspan=\"{}\">{} <span class=\"ready\">client: {}</span></th></tr>",
                columns.len() + 1,
                escape(&group[0].product),
                page.text(cx, &group[0].client, false)?
            );
        }
        for case in group {
            html += &format!("<tr><th scope=\"row\">{}</th>", page.text(cx, &case.label, false)?);
            for column in columns {
                html += &format!("<td>{}</td>", cell(case, column)?);
            }
            html += "</tr>";
        }
        html += "</tbody>";
    }
    Ok(html + "</table></div>")
}
