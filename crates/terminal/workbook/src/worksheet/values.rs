//! Writes a worksheet's values into existing TOML.

use super::edit;
use crate::migrate;
use crate::progress::DesignRecord;
use crate::steps::Entry;
use judge::worksheet::{Answer, FreeText, Interval, Sheet, asked, ever};
use std::slice::from_ref;
use toml_edit::{DocumentMut, TableLike, Value};

/// A design's first commits in question order, keyed by the version of the question that was asked. The worksheet takes
/// precedence over the progress file.
pub fn first_commits(entry: &Entry, sheet: Option<&Sheet>, recorded: &DesignRecord) -> Vec<(String, Interval)> {
    let in_sheet = |id: &str| sheet?.answer(id)?.first;
    let first = |id: &str| in_sheet(id).or_else(|| recorded.first_of(id));
    let questions = asked(&entry.manifest.questions, |id| first(id).is_some());
    questions
        .into_iter()
        .filter_map(|q| Some((q.id.clone(), first(&q.id)?)))
        .collect()
}

/// Applies first commits to a worksheet and returns any answers they displace.
///
/// A commit to another version of a question swaps that version in, with its answer from `before`.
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

/// Writes all of `sheet` into `text`, preserving comments and order. `None` if a needed key is missing or a value is
/// invalid.
pub fn with_values(text: &str, sheet: &Sheet, entry: &Entry) -> Option<String> {
    let mut document: DocumentMut = migrate::with_questions_of(text, sheet, &entry.manifest.questions)
        .parse()
        .ok()?;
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
    // Parse the result to verify that no value was lost or altered.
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
        let catalogue = Catalogue::load(&crate::workspace::source_root()).unwrap();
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
        // A missing key must not silently drop its value.
        assert_eq!(with_values(&text.replace("swap = \"\"\n", ""), &sheet, entry), None);
        assert_eq!(with_values("[answers]\n[verdict]\n", &sheet, entry), None);
        sheet.answers[0].answer = Some(Interval { low: f64::NAN, high: 1.0 });
        assert_eq!(with_values(&text, &sheet, entry), None);
    }

    #[test]
    fn a_first_commit_comes_from_the_worksheet_before_the_record() {
        let catalogue = Catalogue::load(&crate::workspace::source_root()).unwrap();
        let entry = &catalogue.entries[0];
        let ids: Vec<&str> = entry.manifest.questions.iter().map(|q| q.id.as_str()).collect();
        let text = format!(
            "design = \"{}\"\nschema = 1\n[answers.{}]\nfirst = [1, 2]\n",
            entry.folder, ids[0]
        );
        let sheet = Sheet::read(&text, &entry.folder, &entry.manifest.questions).unwrap();
        let first = BTreeMap::from([(ids[0].to_owned(), [3.0, 4.0]), (ids[1].to_owned(), [5.0, 6.0])]);
        let recorded = DesignRecord { first, ..DesignRecord::default() };
        let both = first_commits(entry, Some(&sheet), &recorded);
        assert_eq!(
            both,
            [
                (ids[0].to_owned(), Interval { low: 1.0, high: 2.0 }),
                (ids[1].to_owned(), Interval { low: 5.0, high: 6.0 })
            ]
        );
        assert_eq!(first_commits(entry, None, &recorded).len(), 2);
    }
}
