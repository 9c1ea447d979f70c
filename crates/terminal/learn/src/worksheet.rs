//! `cargo learn worksheet`: shows a worksheet's status, or imports one saved from the book or the room.

use crate::check::Session;
use crate::{reset, reveal};
use anyhow::{Context, Result, anyhow};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{self, Tone, say};
use design_schema::manifest::StepKind;
use judge::text::plain_blanks;
use judge::worksheet::{Interval, Sheet, ZERO_RULE};
use std::path::Path;
use workbook::backup;
use workbook::steps::Entry;
use workbook::worksheet::{self, WorksheetFile};

/// `cargo learn worksheet`.
pub(crate) fn worksheet(session: &Session, design: usize, import: Option<&Path>) -> Result<Outcome> {
    let entry = &session.catalogue.entries[design];
    match import {
        Some(file) => import_file(session, entry, file),
        None => state(session, design),
    }
}

/// Shows which questions are answered and committed. The results follow only once every miss is explained.
fn state(session: &Session, design: usize) -> Result<Outcome> {
    let entry = &session.catalogue.entries[design];
    let disk = WorksheetFile::read(&session.workspace, entry)?;
    let questions = disk.sheet.asked(&entry.manifest.questions);
    let problems = disk.sheet.refusals_in(&disk.text, &entry.manifest.questions);
    let shown = session.workspace.display_path(&disk.path);
    let column_width = questions.iter().map(|q| q.id.chars().count()).max().unwrap_or(0);
    let head = format!("{}  {}", entry.number(), entry.manifest.title);
    let mut out = format!("{}\n\n", session.term.tone(Tone::Strong, &head));
    let mut lines = Vec::new();
    for (a, q) in disk.sheet.answers.iter().zip(&questions) {
        let problem = problems.iter().find_map(|r| r.strip_prefix(&format!("{}: ", q.id)));
        // A tick would suggest that the answer is correct, so use words.
        let state = match (a.first, a.answer, problem) {
            (Some(_), _, _) => "committed",
            (None, None, _) => "blank",
            (None, Some(_), Some(_)) => "invalid",
            (None, Some(_), None) => "answered",
        };
        let summary = match (a.first, a.answer, problem) {
            (Some(first), None, _) => format!("{} at first commit; now blank", with_unit(first, &q.unit)),
            (Some(first), Some(now), _) if now != first => {
                format!(
                    "{} at first commit; now {}",
                    with_unit(first, &q.unit),
                    with_unit(now, &q.unit)
                )
            }
            (_, Some(now), None) => with_unit(now, &q.unit),
            (_, Some(now), Some(why)) => format!("{}: {why}", with_unit(now, &q.unit)),
            (None, None, _) => "no answer yet".into(),
        };
        lines.push((
            "",
            disk.line_of(&q.id),
            format!("{:<column_width$}  {state:<9}  {summary}", q.id),
        ));
    }
    out += &session.term.diagnostics(&disk.path, &shown, &lines);
    // Before a commit, invalid answers count as unanswered.
    let answered = if disk.committed() {
        disk.answered_count()
    } else {
        questions.len() - problems.len()
    };
    let count = format!("{answered} of {} questions answered", questions.len());
    let number = entry.number();
    let committed = session.store.read()?.design(&entry.folder).committed;
    let end = match (disk.committed(), committed) {
        (true, when) => {
            let day = when.as_deref().map_or("earlier", |w| w.split('T').next().unwrap_or(w));
            let judges = format!("; run `cargo learn check {number}/predict` to score it");
            let judges = if when.is_none() { judges } else { String::new() };
            match answered {
                0 => format!("committed {day}; the answers are now blank{judges}"),
                _ => format!("{count}; committed {day}{judges}"),
            }
        }
        (false, _) if problems.is_empty() => {
            format!("{count}, not committed; run `cargo learn check {number}/predict` to commit the worksheet")
        }
        (false, _) => format!("{count}; complete the blank or invalid answers before you commit"),
    };
    out += &format!("\n{}", session.term.hang("", 2, &end));
    if !disk.committed() && !problems.is_empty() {
        out += &session.term.hang("", 2, ZERO_RULE);
    }
    if disk.committed()
        && answered > 0
        && let Some(note) = worksheet::blank_fields_note(&disk.sheet, entry.debrief_name)
    {
        out += &session.term.tone(Tone::Faint, &session.term.hang("", 2, &note));
    }
    if let Some(note) = disk.sheet.backslash_note() {
        out += &session.term.hang("", 2, &note);
    }
    say(&out);
    let (catalogue, progress) = (&session.catalogue, session.store.read()?);
    let is_explained = |at| catalogue.kind(at) == StepKind::Predict && !progress.step(&catalogue.key(at)).is_open();
    if disk.committed() && catalogue.of_design(design).any(is_explained) {
        say(&reveal::section(session, entry, &|| false));
    }
    Ok(Outcome::Done)
}

/// Names the worksheet's error, for a command that would otherwise treat it as blank.
pub(crate) fn warn_if_unreadable(session: &Session, entry: &Entry) {
    if let Err(problem) = WorksheetFile::read_or_explain(&session.workspace, entry) {
        term::warn(&problem);
    }
}

/// Formats an interval as it is written in a worksheet.
pub(crate) fn with_unit(Interval { low, high }: Interval, unit: &str) -> String {
    if figures::is_prefix_unit(unit) {
        format!("{unit} [{low}, {high}]")
    } else {
        format!("[{low}, {high}] {unit}")
    }
}

/// Merges an exported worksheet into the local one.
fn import_file(session: &Session, entry: &Entry, file: &Path) -> Result<Outcome> {
    let questions = &entry.manifest.questions;
    let not_imported = || format!("{} was not imported, so nothing was changed", file.display());
    let text = workbook::read_text(file).with_context(not_imported)?;
    let text = plain_blanks(&text);
    let mut wanted = worksheet::parse(&text, entry).with_context(not_imported)?;
    if let Some(note) = wanted.backslash_note() {
        term::warn(&format!("{}: {note}", file.display()));
    }
    // The book exports invalid input as a comment.
    let as_typed = text.lines().filter_map(|line| Some(line.split_once("# as typed: ")?.1));

    let exercise = session.workspace.exercise(&entry.folder);
    let path = exercise.join("worksheet.toml");
    let existing = files::read_if_exists(&path)?;
    // An unreadable worksheet is backed up rather than merged.
    let existing_text = existing
        .clone()
        .and_then(|t| judge::text::decode(t).ok())
        .unwrap_or_default();
    let existing_text = plain_blanks(&existing_text);
    let old = Sheet::read(&existing_text, &entry.folder, questions).ok();
    let remembered = session.store.read()?.design(&entry.folder);
    let own = worksheet::first_commits(entry, old.as_ref(), &remembered);
    let in_file = |id: &str| wanted.answer(id)?.first;
    let other = own
        .iter()
        .filter(|(id, first)| in_file(id).is_some_and(|i| i != *first));
    let other: Vec<&str> = other.map(|(id, _)| id.as_str()).collect();
    let not_asked = worksheet::commit_as(&mut wanted, entry, &own, old.as_ref());
    let starter = workbook::read_text_or_empty(&session.workspace.pristine(&entry.folder).join("worksheet.toml"))?;
    // Prefer the learner's text, to keep their comments, then the starter's, which explains each question.
    let new = [&*existing_text, &*starter, &*text]
        .into_iter()
        .find_map(|base| worksheet::with_values(base, &wanted, entry))
        .ok_or_else(|| anyhow!("its values cannot be saved: every interval needs two finite numbers"))
        .with_context(not_imported)?;

    // Reformatting an ambiguous number would silently pick one reading.
    let still = wanted.refusals_in(&new, questions);
    if let Some(doubt) = wanted
        .refusals_in(&text, questions)
        .into_iter()
        .find(|r| !still.contains(r))
    {
        return Err(anyhow!(doubt)).with_context(not_imported);
    }

    let shown = session.workspace.display_path(&path);
    if existing.as_deref() == Some(new.as_bytes()) {
        let text = if other.is_empty() {
            format!("{shown} is already up to date; nothing was changed")
        } else {
            format!("{shown} already has the same answers; nothing was changed")
        };
        say(&session.term.hang("", 0, &text));
        if !other.is_empty() {
            say(&first_commit_notice(session, &own, &other));
        }
        return Ok(Outcome::Done);
    }
    let replaced = existing.filter(|t| !reset::same_text(t, &starter));
    let kept = replaced.map(|t| backup::save(&exercise, &path, &t)).transpose()?;
    worksheet::save(&path, &new)?;

    let answered = questions.len() - still.len();
    let text = format!(
        "imported {} into {} ({answered} of {} questions answered)",
        file.display(),
        session.term.file(&path, &shown),
        questions.len()
    );
    let mut out = session.term.hang("", 0, &text);
    if let Some(kept) = kept {
        let at = session.workspace.display_path(&kept);
        let command = backup::restore_command(&session.workspace, &kept);
        out += &session
            .term
            .labelled("  previous version  ", &session.term.file(&kept, &at));
        out += &session.term.labelled_command("  to restore it     ", &command);
        if old.is_none() && own.is_empty() {
            let text =
                "the previous version could not be read; if it had a first commit, that is now only in the saved copy";
            out += &session.term.hang("", 2, text);
        }
    }
    for typed in as_typed {
        let left = format!("not imported: {typed} is not a valid interval; correct it and add it to the worksheet");
        out += &session.term.hang("", 2, &left);
    }
    for a in not_asked {
        let left = format!(
            "not imported: the answer to {}, because your first commit answers a different version of that question",
            a.id
        );
        out += &session.term.hang("", 2, &left);
    }
    out += &first_commit_notice(session, &own, &other);
    out += &format!("  next              cargo learn check {}/predict\n", entry.number());
    say(&out);
    Ok(Outcome::Done)
}

/// Explains that an existing first commit is kept, and where the imported one differs.
fn first_commit_notice(session: &Session, own: &[(String, Interval)], other: &[&str]) -> String {
    let text = match (own, other) {
        ([], _) => return String::new(),
        (_, []) => "your first commit is unchanged and is still the one that is scored".to_owned(),
        (_, other) => format!(
            "your first commit is unchanged and is still the one that is scored; the imported file has a different one for {}, but a first commit cannot be changed",
            other.join(", ")
        ),
    };
    session.term.hang("", 2, &text)
}
