//! The notes about a student's steps. Steps that have the same remark share a note.

use crate::grade::{Row, State};

/// The steps that could not be judged.
pub(crate) fn problems(rows: &[Row]) -> Vec<String> {
    by_remark(rows, |Row { result, .. }| match result.state {
        State::NotGraded => Some(format!("{}. {}", result.state.text(), first_line(&result.feedback))),
        State::DoesNotCompile | State::Unreadable => Some(result.state.text().into()),
        _ => None,
    })
}

/// The steps whose points or lateness might be different if every file had been judged.
pub(crate) fn caveats(rows: &[Row]) -> Vec<String> {
    by_remark(rows, |row| row.caveat.as_deref().map(first_line))
}

fn first_line(text: &str) -> String {
    format!(
        "{:.1000}",
        text.lines().next().unwrap_or_default().trim_end_matches('.')
    )
}

fn by_remark(rows: &[Row], remark: impl Fn(&Row) -> Option<String>) -> Vec<String> {
    let mut found: Vec<(Vec<&str>, String)> = Vec::new();
    for row in rows {
        let Some(remark) = remark(row) else { continue };
        match found.iter_mut().find(|(_, other)| *other == remark) {
            Some((steps, _)) => steps.push(&row.item.name),
            None => found.push((vec![&row.item.name], remark)),
        }
    }
    let note = |(steps, remark): (Vec<&str>, String)| format!("{}: {remark}", steps.join(", "));
    found.into_iter().map(note).collect()
}
