//! Formats a scorecard for the terminal.

use cli_support::term::{Term, Tone, display_width};
use design_schema::comparisons::Compared;
use design_schema::replay::sentence;
use design_schema::scorecard::Scorecard;
use feedback::scorecard::{Row, describe, personal_bests, rows};
use judge::Report;
use judge::score::Standing;
use judge::worksheet::Axis;
use std::collections::BTreeMap;
use workbook::progress::Best;

/// Where an objective's name starts, after its mark and its axis.
const NAME_COLUMN: usize = 19;
const LEGEND: &str = "+ yours is better, - yours is worse, = the difference is within the noise";

/// The scorecard, or nothing if no objective was measured. `rivals` and `best` are empty unless the answer passes.
pub(crate) fn render(
    term: &Term,
    declared: &Scorecard,
    reports: &[Report],
    rivals: &[Compared],
    best: &BTreeMap<String, Best>,
) -> String {
    let rows = rows(reports);
    if rows.is_empty() {
        return String::new();
    }
    let mut out = table(term, &rows, rivals);
    if !rivals.is_empty() {
        out += &format!("\n{}", term.tone(Tone::Faint, &term.hang("", 2, LEGEND)));
        for (letter, rival) in ('A'..).zip(rivals) {
            out += &term.hang(&format!("  {letter}"), 5, &describe(declared, &rows, rival));
        }
    }
    out + &list(term, "Compared with your earlier passes", &personal_bests(&rows, best)) + "\n"
}

/// What the answer pays, and any limit that it narrowly missed.
pub(crate) fn summary(term: &Term, price: &str, reports: &[Report]) -> String {
    let rows = rows(reports);
    let line = |row: &Row| format!("{}: {}, limit {}", row.measure(), row.result.value_text, row.limit());
    let narrow = rows.iter().filter(|row| row.result.is_within_noise());
    term.hang("", 2, price) + &list(term, "Passed narrowly", &Vec::from_iter(narrow.map(line))) + "\n"
}

/// One line per objective, grouped by scenario. Shows the rivals' values if they fit, and otherwise only the symbols.
fn table(term: &Term, rows: &[Row], rivals: &[Compared]) -> String {
    let label = |row: &Row| {
        let tone = match (row.result.met, row.result.is_within_noise()) {
            (false, _) => Tone::Bad,
            (true, true) => Tone::Strong,
            (true, false) => Tone::Good,
        };
        let mark = row.result.symbol();
        let head = format!("    {} {}", term.tone(tone, mark), axis(row.result.axis));
        term.hang(&head, NAME_COLUMN, &row.result.name).trim_end().to_owned()
    };
    let longest_name = rows.iter().map(|row| display_width(&row.result.name)).max();
    let widest_label = NAME_COLUMN + longest_name.unwrap_or(0);
    let mut lines = columns(rows, rivals, true);
    if !term.fits(widest_label + display_width(&lines[0])) {
        lines = columns(rows, rivals, false);
    }
    let fits = |left: &usize| term.fits(left + display_width(&lines[0]));
    let label_width = (0..=widest_label).rev().find(fits).unwrap_or(0);
    // A label that is too long gets a line of its own.
    let line = |left: String, right: &str| match label_width.checked_sub(display_width(&left)) {
        Some(padding) => format!("{left}{}{right}\n", " ".repeat(padding)),
        None => format!("{left}\n{}{right}\n", " ".repeat(label_width)),
    };
    let mut out = line(format!("  {}", term.tone(Tone::Strong, "Scorecard")), &lines[0]);
    for (index, row) in rows.iter().enumerate() {
        if index == 0 || rows[index - 1].report.test != row.report.test {
            out += &term.hang("", 2, &sentence(&row.report.situation()));
        }
        out += &line(label(row), &lines[index + 1]);
    }
    out
}

/// The right-aligned columns of the header and of each row.
fn columns(rows: &[Row], rivals: &[Compared], with_values: bool) -> Vec<String> {
    let letters = ('A'..).take(rivals.len()).map(String::from);
    let mut cells = vec![
        ["yours".into(), "limit".into()]
            .into_iter()
            .chain(letters)
            .collect::<Vec<String>>(),
    ];
    for row in rows {
        let mut line = vec![row.result.value_text.clone(), row.limit()];
        line.extend(rivals.iter().map(|rival| match row.score_of(rival) {
            Some(score) if with_values => format!("{} {}", score.text, symbol(row.score().standing(score))),
            Some(score) => symbol(row.score().standing(score)).into(),
            None => String::new(),
        }));
        cells.push(line);
    }
    let width = |column: usize| cells.iter().map(|line| display_width(&line[column])).max().unwrap_or(0);
    let align = |(column, cell): (usize, &String)| " ".repeat(2 + width(column) - display_width(cell)) + cell;
    cells
        .iter()
        .map(|line| line.iter().enumerate().map(align).collect())
        .collect()
}

fn axis(axis: Axis) -> &'static str {
    match axis {
        Axis::Cost => "cost",
        Axis::Performance => "performance",
        Axis::Failure => "failure",
    }
}

fn symbol(standing: Standing) -> &'static str {
    match standing {
        Standing::Better => "+",
        Standing::Worse => "-",
        Standing::Indistinguishable => "=",
    }
}

/// A bulleted list under a heading, or nothing if it has no items.
fn list(term: &Term, heading: &str, items: &[String]) -> String {
    if items.is_empty() {
        return String::new();
    }
    let items: String = items.iter().map(|item| term.hang("  •", 4, item)).collect();
    format!("\n  {}\n{items}", term.tone(Tone::Strong, heading))
}
