//! Keeps a worksheet valid after a release has replaced one of its questions or renamed a unit.

use crate::backup;
use crate::progress::DesignRecord;
use crate::steps::Entry;
use crate::worksheet::{WorksheetFile, comments, commit_as, first_commits, save, with_values};
use anyhow::{Context, Result};
use judge::worksheet::{Item, Sheet, ever};
use std::slice::from_ref;

/// Units in released worksheets, each with the name that `design.toml` now has for it. Renaming one is not worth a
/// merge conflict in every learner's clone.
const RENAMED_UNITS: [(&str, &str); 7] = [
    ("answers", "responses"),
    ("for each 1", "times"),
    ("min", "service-minutes"),
    ("per 100", "retries"),
    ("per s", "sales/s"),
    ("slots", "workers"),
    ("tries/s", "attempts/s"),
];

/// Whether a released worksheet's `unit` is now called `current`.
pub(crate) fn is_renamed_unit(unit: &str, current: &str) -> bool {
    RENAMED_UNITS.contains(&(unit, current))
}

/// Restores committed questions that a newer starter has replaced, after backing up the file. Returns their IDs.
pub(crate) fn restore_replaced_questions(
    file: &mut WorksheetFile,
    entry: &Entry,
    recorded: &DesignRecord,
) -> Result<Vec<String>> {
    let mut first = first_commits(entry, None, recorded);
    first.retain(|(id, _)| file.sheet.answer(id).is_none());
    if first.is_empty() {
        return Ok(Vec::new());
    }
    let mut sheet = file.sheet.clone();
    commit_as(&mut sheet, entry, &first, None);
    let text = with_values(&file.text, &sheet, entry)
        .context("the worksheet has no fields for the questions in your first commit; nothing was changed")?;
    if let Some(exercise) = file.path.parent() {
        backup::save(exercise, &file.path, file.text.as_bytes())?;
    }
    save(&file.path, &text)?;
    (file.text, file.sheet) = (text, sheet);
    Ok(first.into_iter().map(|(id, _)| id).collect())
}

/// Rewrites table headers and their comments to match the question versions that `sheet` uses.
pub(crate) fn with_questions_of(text: &str, sheet: &Sheet, questions: &[Item]) -> String {
    let mut lines: Vec<String> = text.split('\n').map(String::from).collect();
    for (q, wanted) in questions.iter().zip(sheet.asked(questions)) {
        for other in ever(from_ref(q)).filter(|o| o.id != wanted.id) {
            let head = format!("[answers.{}]", other.id);
            let Some(at) = lines.iter().position(|l| l.starts_with(&head)) else {
                continue;
            };
            lines[at] = lines[at].replacen(&other.id, &wanted.id, 1);
            let from = lines[..at]
                .iter()
                .rposition(|l| !l.starts_with('#'))
                .map_or(0, |n| n + 1);
            // Find the question by its axis and unit, because its wording differs between releases.
            let (axis, unit) = (format!("# {}:", other.axis.words()), format!("({})", other.unit));
            let first = (from..at).find(|n| lines[*n].starts_with(&axis));
            let last = (from..at).rfind(|n| lines[*n].trim_end().ends_with(&unit));
            if let Some((first, last)) = first.zip(last).filter(|(first, last)| first <= last) {
                lines.splice(first..=last, comments::lines(wanted, &wanted.text));
            }
        }
    }
    lines.join("\n")
}
