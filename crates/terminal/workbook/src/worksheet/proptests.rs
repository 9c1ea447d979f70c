//! Property tests for worksheet edits: values round-trip, and a failed edit leaves the file unchanged.

use super::*;
use crate::steps::Catalogue;
use judge::worksheet::Answer;
use proptest::prelude::*;
use std::collections::BTreeMap;
use std::fs;
use std::sync::LazyLock;
use test_support::cases;

static CATALOGUE: LazyLock<Catalogue> = LazyLock::new(|| Catalogue::load(&crate::workspace::source_root()).unwrap());

fn entry() -> &'static Entry {
    &CATALOGUE.entries[0]
}

fn interval() -> impl Strategy<Value = Interval> {
    let end = || prop_oneof![4 => (1..100_000_u32).prop_map(|n| f64::from(n) / 8.0), 1 => any::<f64>()];
    (end(), end())
        .prop_filter("an interval is finite", |(low, high)| {
            low.is_finite() && high.is_finite()
        })
        .prop_map(|(low, high)| Interval { low, high })
}

fn words() -> impl Strategy<Value = String> {
    prop_oneof![
        Just(String::new()),
        "\\PC{0,12}",
        "[a\"'\\\\\\n\\r\\t#=\\[\\]]{0,8}",
        any::<String>()
    ]
}

/// An arbitrary worksheet for the first design.
fn sheet() -> impl Strategy<Value = Sheet> {
    let questions = &entry().manifest.questions;
    let row = (
        prop::option::of(interval()),
        words(),
        any::<prop::sample::Index>(),
        prop::option::of(interval()),
    );
    let rows = prop::collection::vec(row, questions.len());
    (rows, prop::array::uniform5(words())).prop_map(|(rows, verdict)| {
        let answers = questions
            .iter()
            .zip(rows)
            .map(|(q, (answer, reason, mechanism, first))| Answer {
                id: q.id.clone(),
                answer,
                reason,
                mechanism: q.mechanisms[mechanism.index(q.mechanisms.len())].key.clone(),
                first,
            });
        let [strongest, weakest, swap, decision, reverses_when] = verdict;
        Sheet {
            design: entry().folder.clone(),
            answers: answers.collect(),
            verdict: FreeText { strongest, weakest, swap, decision, reverses_when },
        }
    })
}

/// The starter worksheet.
fn starter() -> String {
    fs::read_to_string(
        crate::workspace::source_root()
            .join("exercises")
            .join(&entry().folder)
            .join("worksheet.toml"),
    )
    .unwrap()
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn a_worksheet_round_trips(sheet in sheet(), again in sheet(), newline in "\r?\n") {
        let text = with_values(&starter().replace('\n', &newline), &sheet, entry());
        prop_assert!(text.is_some(), "it cannot be written");
        // The output must itself be editable.
        prop_assert!(with_values(&text.unwrap(), &again, entry()).is_some(), "it cannot be written over");
    }
}

proptest! {
    // Few cases, because each one calls fsync.
    #![proptest_config(cases(25))]

    #[test]
    fn a_first_commit_is_restored_or_nothing_is_written(
        sheet in sheet(),
        first in prop::collection::vec(interval(), 9),
        at in any::<prop::sample::Index>(),
        line in prop::sample::select(vec!["", "# note", "first = []", "first = [\n  3, # low\n  4 ]", "answer = [1, 2]", "\r"]),
    ) {
        let text = with_values(&starter(), &sheet, entry()).unwrap();
        let mut lines: Vec<&str> = text.lines().collect();
        let at = at.index(lines.len());
        lines[at] = line;
        let text = lines.join("\n");
        let Ok(sheet) = parse(&text, entry()) else { return Ok(()) };
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("worksheet.toml");
        fs::write(&path, &text).unwrap();
        let mut disk = WorksheetFile { path: path.clone(), text: text.clone(), sheet };
        let ids = entry().manifest.questions.iter().map(|q| q.id.clone());
        let first: BTreeMap<_, _> = ids.zip(first.iter().map(|i| [i.low, i.high])).collect();
        let recorded = DesignRecord { first, ..DesignRecord::default() };
        let restored = disk.restore_first_commits(entry(), &recorded);
        let written = fs::read_to_string(&path).unwrap();
        if restored.is_err() {
            prop_assert_eq!(written, text);
        } else {
            let sheet = parse(&written, entry()).unwrap();
            prop_assert!(sheet.answers.iter().all(|a| a.first == recorded.first_of(&a.id)), "{written}");
        }
    }
}
