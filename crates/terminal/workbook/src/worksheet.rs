//! Reads `worksheet.toml` and records first commits in it, preserving the learner's comments and layout.

pub(crate) mod comments;
mod edit;
#[cfg(test)]
mod proptests;
mod values;

pub use comments::{Rewording, with_current_wording};
pub use values::{commit_as, first_commits, with_values};

use crate::migrate;
use crate::progress::DesignRecord;
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::{Context, Result, anyhow, ensure};
use cli_support::files;
use cli_support::term::Term;
use cli_support::text::visible;
use judge::text::plain_blanks;
use judge::worksheet::{FreeText, Interval, Sheet};
use std::path::{Path, PathBuf};
use toml_edit::{Document, DocumentMut, Item};

/// The most characters of a worksheet's errors to quote in another command's output.
const MAX_PROBLEM_CHARS: usize = 400;

/// A parsed worksheet with its source.
pub struct WorksheetFile {
    /// The file's path.
    pub path: PathBuf,
    /// The TOML source.
    pub text: String,
    /// The parsed values.
    pub sheet: Sheet,
}

impl WorksheetFile {
    /// Reads a design's worksheet.
    pub fn read(workspace: &Workspace, entry: &Entry) -> Result<WorksheetFile> {
        let path = workspace.exercise(&entry.folder).join("worksheet.toml");
        let text = crate::read_text(&path).with_context(|| {
            // Suggest replacing the file only if it is missing.
            if path.exists() {
                return "the worksheet cannot be read, so nothing was changed".into();
            }
            let pristine = workspace.display_path(&workspace.pristine(&entry.folder).join("worksheet.toml"));
            format!(
                "the worksheet is missing; replace it with one exported from the book, or with a copy of {pristine}"
            )
        })?;
        let text = plain_blanks(&text).into_owned();
        let sheet = parse(&text, entry).with_context(|| {
            format!(
                "{} cannot be read, so nothing was changed",
                workspace.display_path(&path)
            )
        })?;
        Ok(WorksheetFile { path, text, sheet })
    }

    /// Like [`WorksheetFile::read`], for a command that can go on without the worksheet. The error is a sentence that
    /// names the file and its problem.
    pub fn read_or_explain(workspace: &Workspace, entry: &Entry) -> Result<WorksheetFile, String> {
        WorksheetFile::read(workspace, entry).map_err(|error| {
            let path = workspace.exercise(&entry.folder).join("worksheet.toml");
            let shown = workspace.display_path(&path);
            if !path.exists() {
                return format!("Your worksheet, {shown}, is missing.");
            }
            let why = visible(&on_one_line(&error.root_cause().to_string()), MAX_PROBLEM_CHARS);
            format!("Your worksheet, {shown}, has an error: {why}.")
        })
    }

    /// Restores first commits that are missing or differ from the progress file, and returns their question IDs. A
    /// first commit is permanent, even if the worksheet is edited or replaced.
    pub fn restore_first_commits(&mut self, entry: &Entry, recorded: &DesignRecord) -> Result<Vec<String>> {
        let mut restored = migrate::restore_replaced_questions(self, entry, recorded)?;
        let lost: Vec<(String, Interval)> = self
            .sheet
            .answers
            .iter()
            .filter_map(|a| {
                let first = recorded.first_of(&a.id)?;
                (a.first != Some(first)).then(|| (a.id.clone(), first))
            })
            .collect();
        if !lost.is_empty() {
            self.write_first(entry, &lost)?;
        }
        restored.extend(lost.into_iter().map(|(id, _)| id));
        Ok(restored)
    }

    /// The number of answered questions, committed or not.
    pub fn answered_count(&self) -> usize {
        self.sheet.answers.iter().filter(|a| a.answer.is_some()).count()
    }

    /// Whether every question is committed.
    pub fn committed(&self) -> bool {
        self.sheet.committed()
    }

    /// The 1-based line number of a question's answer.
    pub fn line_of(&self, id: &str) -> usize {
        let offset = Document::parse(&self.text).ok().and_then(|document| {
            let row = document.get("answers")?.get(id)?;
            Some(row.get("answer").unwrap_or(row).span()?.start)
        });
        line_at(&self.text, offset.unwrap_or(0))
    }

    /// Writes first commits to the file atomically.
    pub fn write_first(&mut self, entry: &Entry, first: &[(String, Interval)]) -> Result<()> {
        let text = with_first(&self.text, first)?;
        let sheet = Sheet::read(&text, &entry.folder, &entry.manifest.questions)
            .map_err(|e| anyhow!(e))
            .context(
                "cannot save the first commit, so nothing was written; add the line `first = []` to each [answers.…] table",
            )?;
        // Verify that nothing else changed: undo the edit in the parsed result and compare.
        let mut same = sheet.clone();
        for (new, old) in same.answers.iter_mut().zip(&self.sheet.answers) {
            if let Some((_, interval)) = first.iter().find(|(id, _)| *id == new.id) {
                ensure!(
                    new.first == Some(*interval),
                    "{}: the first commit could not be written",
                    new.id
                );
                new.first = old.first;
            }
        }
        ensure!(
            same == self.sheet,
            "writing the first commit would change fields other than `first`, so nothing was written"
        );
        save(&self.path, &text)?;
        (self.text, self.sheet) = (text, sheet);
        Ok(())
    }
}

/// Parses a worksheet, reporting each error on its own line.
pub fn parse(text: &str, entry: &Entry) -> Result<Sheet> {
    Sheet::read(text, &entry.folder, &entry.manifest.questions).map_err(|why| match why.lines().count() {
        1 => anyhow!(why),
        _ => anyhow!("\n  {}", why.replace('\n', "\n  ")),
    })
}

/// Joins a multi-line worksheet error into one line.
pub fn on_one_line(why: &str) -> String {
    let lines: Vec<&str> = why.lines().map(str::trim).filter(|l| !l.is_empty()).collect();
    lines.join("; ").replace(":; ", ": ")
}

/// The message shown after [`WorksheetFile::restore_first_commits`] changes the file.
pub fn restored_message(term: &Term, short: &str, shown: &str, questions: &[String]) -> String {
    let text = format!(
        "a first commit cannot be changed: restored the recorded first commit for {} in {shown}",
        questions.join(", ")
    );
    term.hang(&format!("· {short}  "), 2, &text)
}

/// Each key of the worksheet's `[verdict]`, with the learner's text.
pub fn verdict_fields(sheet: &Sheet) -> [(&'static str, &str); 5] {
    let FreeText { strongest, weakest, swap, decision, reverses_when } = &sheet.verdict;
    [
        ("strongest", strongest),
        ("weakest", weakest),
        ("swap", swap),
        ("decision", decision),
        ("reverses_when", reverses_when),
    ]
}

/// A reminder listing blank reasons and verdict fields. They are optional, but the debrief builds on them.
pub fn blank_fields_note(sheet: &Sheet, debrief_name: &str) -> Option<String> {
    let empty = |text: &str| text.trim().is_empty();
    let reasons: Vec<&str> = sheet
        .answers
        .iter()
        .filter(|a| empty(&a.reason))
        .map(|a| a.id.as_str())
        .collect();
    let verdict: Vec<&str> = verdict_fields(sheet)
        .into_iter()
        .filter(|(_, text)| empty(text))
        .map(|(key, _)| key)
        .collect();
    let mut parts = Vec::new();
    if !reasons.is_empty() {
        parts.push(format!("no reason given for {}", reasons.join(", ")));
    }
    if !verdict.is_empty() {
        parts.push(format!("left blank in [verdict]: {}", verdict.join(", ")));
    }
    (!parts.is_empty()).then(|| {
        format!(
            "{} (you will get more out of the {debrief_name} if you fill these in)",
            parts.join("; ")
        )
    })
}

/// Replaces a worksheet atomically, keeping its UTF-8 byte order mark if it has one.
pub fn save(path: &Path, text: &str) -> Result<()> {
    let had_bom = std::fs::read(path).is_ok_and(|old| old.starts_with(edit::BOM.as_bytes()));
    let bom = if had_bom && !text.starts_with(edit::BOM) {
        edit::BOM
    } else {
        ""
    };
    files::write_atomically(path, &format!("{bom}{text}"))
}

/// Sets `first` for the given questions, preserving comments and layout.
fn with_first(text: &str, first: &[(String, Interval)]) -> Result<String> {
    let mut document: DocumentMut = text.parse()?;
    for (id, interval) in first {
        let row = document
            .get_mut("answers")
            .and_then(|answers| answers.get_mut(id)?.as_table_like_mut())
            .ok_or_else(|| anyhow!("worksheet.toml has no [answers.{id}]; add it, with first = []"))?;
        edit::replace(
            row.entry("first").or_insert(Item::Value(edit::interval(None))),
            edit::interval(Some(*interval)),
        );
    }
    Ok(edit::render(&document, text))
}

fn line_at(text: &str, byte: usize) -> usize {
    1 + text.as_bytes()[..byte.min(text.len())]
        .iter()
        .filter(|b| **b == b'\n')
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHEET: &str = "# my notes\ndesign = \"02-x\"\nschema = 1\n\n[answers.busy]   # one table a question\nanswer = [5, 20.5] # I think\nreason = \"first = [] is not this one\"\nmechanism = \"\"\nfirst = []         # by cargo learn\n\n[answers.p90]\nfirst = [ # odd\n]\nanswer = [600,\n  700]\n\n[verdict]\nstrongest = \"\"\"\nfirst = []\n\"\"\"\n";

    fn both() -> Vec<(String, Interval)> {
        vec![
            ("p90".into(), Interval { low: 600.0, high: 700.0 }),
            ("busy".into(), Interval { low: 5.0, high: 20.5 }),
        ]
    }

    #[test]
    fn only_first_changes_and_comments_survive() {
        let out = with_first(SHEET, &both()).unwrap();
        let want = SHEET
            .replace("first = []         # by", "first = [5, 20.5]         # by")
            .replace("first = [ # odd\n]", "first = [600, 700]");
        assert_eq!(out, want);
    }

    #[test]
    fn a_missing_first_is_appended_to_its_table() {
        let text = "[answers.busy]\nanswer = [5, 20.5] # sure\nreason = \"r\"\n[answers.p90]\nanswer = [600, 700]";
        let out = with_first(text, &both()).unwrap();
        assert_eq!(
            out,
            "[answers.busy]\nanswer = [5, 20.5] # sure\nreason = \"r\"\nfirst = [5, 20.5]\n[answers.p90]\nanswer = [600, 700]\nfirst = [600, 700]"
        );
        let windows = "[answers.busy]\r\nanswer = [5, 20.5]\r\nreason = \"\"\r\n";
        let out = with_first(windows, &both()[1..]).unwrap();
        assert_eq!(
            out,
            "[answers.busy]\r\nanswer = [5, 20.5]\r\nreason = \"\"\r\nfirst = [5, 20.5]\r\n"
        );
    }

    #[test]
    fn crlf_and_a_byte_order_mark_survive() {
        let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let expected = windows(&with_first(SHEET, &both()).unwrap());
        assert_eq!(with_first(&windows(SHEET), &both()).unwrap(), expected);

        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("worksheet.toml");
        std::fs::write(&path, windows(SHEET)).unwrap();
        save(&path, &plain_blanks(&expected)).unwrap();
        assert_eq!(std::fs::read_to_string(path).unwrap(), expected);
    }

    #[test]
    fn inline_tables_and_dotted_keys_can_be_committed() {
        let text = "[answers]\nbusy = { answer = [5, 20.5] }\np90.answer = [600, 700]\n";
        let file: toml::Table = with_first(text, &both()).unwrap().parse().unwrap();
        for id in ["busy", "p90"] {
            assert_eq!(file["answers"][id]["first"], file["answers"][id]["answer"]);
        }
    }

    #[test]
    fn a_missing_question_is_an_error() {
        assert!(
            with_first("[answers.busy]\nanswer = [5, 20.5]\n", &both())
                .unwrap_err()
                .to_string()
                .contains("p90")
        );
    }

    #[test]
    fn blank_fields_are_listed() {
        let answer = |id: &str, reason: &str| judge::worksheet::Answer {
            id: id.into(),
            answer: None,
            reason: reason.into(),
            mechanism: String::new(),
            first: None,
        };
        let answers = vec![answer("busy", " "), answer("p90", "the tail"), answer("off", "")];
        let verdict = FreeText { weakest: "a storm".into(), ..FreeText::default() };
        let mut sheet = Sheet { design: "02-x".into(), answers, verdict };
        assert_eq!(
            blank_fields_note(&sheet, "essay").unwrap(),
            "no reason given for busy, off; left blank in [verdict]: strongest, swap, decision, reverses_when (you will get more out of the essay if you fill these in)"
        );
        sheet.answers.iter_mut().for_each(|a| a.reason = "why".into());
        let text = || "so".to_owned();
        sheet.verdict =
            FreeText { strongest: text(), weakest: text(), swap: text(), decision: text(), reverses_when: text() };
        assert_eq!(blank_fields_note(&sheet, "essay"), None);
    }

    #[test]
    fn several_errors_fit_on_one_line() {
        assert_eq!(
            on_one_line("x cannot be read: \n  line 3: a\n  line 5: b"),
            "x cannot be read: line 3: a; line 5: b"
        );
        assert_eq!(on_one_line("line 3: a"), "line 3: a");
    }

    #[test]
    fn lines_are_found() {
        let disk = WorksheetFile {
            path: PathBuf::new(),
            text: SHEET.into(),
            sheet: Sheet { design: String::new(), answers: Vec::new(), verdict: Default::default() },
        };
        assert_eq!(disk.line_of("busy"), 6);
        assert_eq!(disk.line_of("p90"), 14);
        assert_eq!(disk.line_of("none"), 1);
        assert_eq!(line_at("a\nb", 99), 2);
    }
}
