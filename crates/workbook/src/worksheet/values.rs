//! All that a sheet says, written into a text that has a place for it.

use super::edit;
use crate::progress::DesignRecord;
use crate::steps::Entry;
use judge::worksheet::{Answer, FreeText, Interval, Item, Question, Sheet, asked, ever};
use std::slice::from_ref;
use toml_edit::{DocumentMut, TableLike, Value};

/// The first commits of a design, in the order of its questions, each under the one that was asked: those of the sheet, and for the
/// rest those remembered.
pub fn first_commits(entry: &Entry, sheet: Option<&Sheet>, remembered: &DesignRecord) -> Vec<(String, Interval)> {
    let in_sheet = |id: &str| sheet?.answer(id)?.first;
    let first = |id: &str| in_sheet(id).or_else(|| remembered.first_of(id));
    let questions = asked(&entry.manifest.questions, |id| first(id).is_some());
    questions
        .into_iter()
        .filter_map(|q| Some((q.id.clone(), first(&q.id)?)))
        .collect()
}

/// Puts first commits into a sheet. One that was made to another question than the sheet asks brings its question along, with what
/// `before` says to it; what the sheet said in its place is given back.
pub fn commit_as(
    sheet: &mut Sheet,
    entry: &Entry,
    first: &[(String, Interval)],
    before: Option<&Sheet>,
) -> Vec<Answer> {
    let mut replaced = Vec::new();
    for (a, q) in sheet.answers.iter_mut().zip(&entry.manifest.questions) {
        let Some((id, interval)) = first.iter().find(|(id, _)| ever(from_ref(q)).any(|q| q.id == *id)) else {
            continue;
        };
        if a.id != *id {
            let own = before.and_then(|s| s.answer(id)).cloned();
            let own = own.unwrap_or_else(|| Answer { id: id.clone(), ..Answer::default() });
            replaced.push(std::mem::replace(a, own));
        }
        a.first = Some(*interval);
    }
    replaced
}

/// The text with the sheet's questions, where it asks what took their place, or what they took the place of.
fn asking(text: &str, sheet: &Sheet, questions: &[Item]) -> String {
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
                lines.splice(first..=last, explained(wanted));
            }
        }
    }
    lines.join("\n")
}

/// A question as it stands above its answer: a comment, in lines that fit an editor.
fn explained(q: &Question) -> Vec<String> {
    let mut lines = vec!["#".to_owned()];
    for word in format!("{}: {} ({})", q.axis.words(), q.text, q.unit).split(' ') {
        if lines
            .last()
            .is_some_and(|l| l.chars().count() + word.chars().count() > 99)
        {
            lines.push("#".into());
        }
        lines.last_mut().expect("the first").extend([" ", word]);
    }
    lines
}

/// The text with all that `sheet` says; comments and order stay. `None` when the text has no place for it.
pub fn with_values(text: &str, sheet: &Sheet, entry: &Entry) -> Option<String> {
    let mut document: DocumentMut = asking(text, sheet, &entry.manifest.questions).parse().ok()?;
    for a in &sheet.answers {
        let row = document.get_mut("answers")?.get_mut(&a.id)?.as_table_like_mut()?;
        update(row, "answer", edit::interval(a.answer));
        update(row, "reason", &a.reason);
        update(row, "mechanism", &a.mechanism);
        update(row, "first", edit::interval(a.first));
    }
    let verdict = document.get_mut("verdict")?.as_table_like_mut()?;
    let FreeText { strongest, weakest, swap, decision, reverses_when } = &sheet.verdict;
    for (key, words) in [
        ("strongest", strongest),
        ("weakest", weakest),
        ("swap", swap),
        ("decision", decision),
        ("reverses_when", reverses_when),
    ] {
        update(verdict, key, words);
    }
    let out = edit::render(&document, text);
    // The proof that it says that and nothing else: read it again.
    let same = Sheet::read(&out, &entry.folder, &entry.manifest.questions).is_ok_and(|read| read == *sheet);
    same.then_some(out)
}

/// Replaces the value of `key` if the table has that key.
fn update(table: &mut dyn TableLike, key: &str, value: impl Into<Value>) {
    if let Some(item) = table.get_mut(key) {
        edit::replace(item, value.into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::steps::Catalogue;
    use std::collections::BTreeMap;

    #[test]
    fn values_go_into_the_text_and_comments_stay() {
        let catalogue = Catalogue::load(&crate::workspace::here()).unwrap();
        let entry = &catalogue.entries[0];
        let questions = &entry.manifest.questions;
        let row = "answer = [] # here\nreason = \"\"\nmechanism = \"\"\nfirst = []\n";
        let rows = questions
            .iter()
            .map(|q| format!("# what is it?\n[answers.{}]\n{row}", q.id));
        let text = format!(
            "design = \"{}\"\nschema = 1\n{}[verdict]\nstrongest = \"\"\nweakest = \"\"\nswap = \"\"\ndecision = \"\"\nreverses_when = \"\"\n",
            entry.folder,
            rows.collect::<String>()
        );
        let mut sheet = Sheet::read(&text, &entry.folder, questions).unwrap();
        assert_eq!(with_values(&text, &sheet, entry).as_deref(), Some(text.as_str()));
        for a in &mut sheet.answers {
            a.answer = Some(Interval { low: 2.5, high: 7.0 });
            a.first = Some(Interval { low: 1.0, high: 7.0 });
            a.reason = "a \"quoted\" word,\nand 'another' line \\ \u{202e}".into();
        }
        sheet.verdict.swap = "'''\"\"\"".into();
        let out = with_values(&text, &sheet, entry).unwrap();
        assert_eq!(
            out.matches("answer = [2.5, 7] # here\n").count(),
            questions.len(),
            "{out}"
        );
        assert_eq!(out.matches("# what is it?").count(), questions.len());
        // Values that no place is left for are not lost silently.
        assert_eq!(with_values(&text.replace("swap = \"\"\n", ""), &sheet, entry), None);
        assert_eq!(with_values("[answers]\n[verdict]\n", &sheet, entry), None);
        sheet.answers[0].answer = Some(Interval { low: f64::NAN, high: 1.0 });
        assert_eq!(with_values(&text, &sheet, entry), None);
    }

    #[test]
    fn a_first_commit_comes_from_the_sheet_before_the_record() {
        let catalogue = Catalogue::load(&crate::workspace::here()).unwrap();
        let entry = &catalogue.entries[0];
        let ids: Vec<&str> = entry.manifest.questions.iter().map(|q| q.id.as_str()).collect();
        let text = format!(
            "design = \"{}\"\nschema = 1\n[answers.{}]\nfirst = [1, 2]\n",
            entry.folder, ids[0]
        );
        let sheet = Sheet::read(&text, &entry.folder, &entry.manifest.questions).unwrap();
        let first = BTreeMap::from([(ids[0].to_owned(), [3.0, 4.0]), (ids[1].to_owned(), [5.0, 6.0])]);
        let remembered = DesignRecord { first, ..DesignRecord::default() };
        let both = first_commits(entry, Some(&sheet), &remembered);
        assert_eq!(
            both,
            [
                (ids[0].to_owned(), Interval { low: 1.0, high: 2.0 }),
                (ids[1].to_owned(), Interval { low: 5.0, high: 6.0 })
            ]
        );
        assert_eq!(first_commits(entry, None, &remembered).len(), 2);
    }
}
