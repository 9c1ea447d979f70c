//! `cargo learn reset`: restores starter files and backs up the learner's versions.

use crate::check::Session;
use crate::passing;
use anyhow::{Context, Result};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{Tone, say};
use judge::worksheet::Sheet;
use std::path::{Path, PathBuf};
use workbook::answers;
use workbook::backup;
use workbook::steps::{Entry, StepId, Target};
use workbook::worksheet;

/// Resets a step or design. It needs no confirmation, because the backup is written first.
pub(crate) fn reset(session: &Session, target: Target) -> Result<Outcome> {
    let entry = &session.catalogue.entries[target.design()];
    let starter = session.workspace.pristine(&entry.folder);
    let files = match target {
        Target::Step(at) => vec![entry.file(at.step)],
        Target::Design(_) => answers::list(&starter),
    };
    if files.is_empty() || !starter.join(&files[0]).is_file() {
        anyhow::bail!(
            "{} does not contain the starter files; restore them from a fresh clone or download. Nothing was changed",
            session.workspace.display_path(&starter)
        );
    }
    for file in &files {
        reset_file(session, target, entry, file)?;
    }
    if let Target::Design(_) = target {
        for own in answers::list(&session.workspace.exercise(&entry.folder)) {
            if !files.contains(&own) {
                let path = session.workspace.exercise(&entry.folder).join(&own);
                say(&format!(
                    "{} is a file you added, so it was left unchanged\n",
                    session.workspace.display_path(&path)
                ));
            }
        }
    }
    Ok(Outcome::Done)
}

/// Resets one file and describes the result.
fn reset_file(session: &Session, target: Target, entry: &Entry, file: &Path) -> Result<()> {
    let at = session
        .catalogue
        .of_design(target.design())
        .find(|at| entry.file(at.step) == file);
    let result = restore_starter(session, entry, file)?;
    let again = match at {
        Some(at) => mark_unsolved(session, at)?,
        None => false,
    };
    let path = session.workspace.exercise(&entry.folder).join(file);
    let shown = session.workspace.display_path(&path);
    let name = at.map_or(String::new(), |at| {
        session.term.tone(Tone::Strong, &session.catalogue.short(at)) + "  "
    });
    let mut out = match &result {
        ResetResult::WasPristine => {
            let text = format!("nothing to reset: {shown} already matches the starter");
            session.term.hang(&name, 2, &text)
        }
        ResetResult::Restored { .. } => {
            let text = format!("restored the starter in {}", session.term.file(&path, &shown));
            session.term.hang(&name, 2, &text)
        }
    };
    if let ResetResult::Restored { kept, notes } = &result {
        if let Some(kept) = kept {
            let shown = session.workspace.display_path(kept);
            let command = backup::restore_command(&session.workspace, kept);
            out += &session
                .term
                .labelled("  your version     ", &session.term.file(kept, &shown));
            out += &session.term.labelled_command("  to restore it    ", &command);
        }
        for note in notes {
            out += &session.term.hang("", 2, note);
        }
    }
    if again {
        let text =
            "the step is now unsolved, and `cargo learn` will come back to it; the date you first solved it is kept";
        out += &session.term.hang("", 2, text);
    }
    say(&out);
    Ok(())
}

/// Resets the answer to the drill or race called `name`, and says where its backup is.
pub(crate) fn restore(session: &Session, name: &str, exercise: &Path, file: &Path, starter: &str) -> Result<()> {
    let (Session { workspace, term, .. }, path) = (session, exercise.join(file));
    let own = files::read_if_exists(&path)?.filter(|answer| !same_text(answer, starter));
    let kept = own.map(|own| backup::save(exercise, &path, &own)).transpose()?;
    files::write_atomically(&path, starter)?;
    let link = |path: &Path| term.file(path, &workspace.display_path(path));
    say(&format!("{name}  restored the starter in {}\n", link(&path)));
    if let Some(kept) = kept {
        say(&term.labelled("  your version     ", &link(&kept)));
        say(&term.labelled_command("  to restore it    ", &backup::restore_command(workspace, &kept)));
    }
    Ok(())
}

/// The result of resetting one file.
enum ResetResult {
    /// The file already matched the starter.
    WasPristine,
    /// The starter was restored.
    Restored {
        /// The backup of the learner's version, if there was one.
        kept: Option<PathBuf>,
        notes: Vec<String>,
    },
}

fn restore_starter(session: &Session, entry: &Entry, file: &Path) -> Result<ResetResult> {
    let exercise = session.workspace.exercise(&entry.folder);
    let path = exercise.join(file);
    let starter = workbook::read_text(&session.workspace.pristine(&entry.folder).join(file))?;
    let existing = files::read_if_exists(&path)?;
    let mut notes = Vec::new();
    let wanted = if file == Path::new("worksheet.toml") {
        with_first_commits(session, entry, &starter, existing.as_deref(), &mut notes)?
    } else {
        starter.clone()
    };
    if existing.as_deref().is_some_and(|t| same_text(t, &wanted)) {
        return Ok(ResetResult::WasPristine);
    }
    let own = existing.filter(|t| !same_text(t, &starter));
    let kept = own.map(|own| backup::save(&exercise, &path, &own)).transpose()?;
    files::write_atomically(&path, &wanted)?;
    Ok(ResetResult::Restored { kept, notes })
}

/// The starter worksheet with the first commit preserved, so that a reset does not allow a second prediction.
fn with_first_commits(
    session: &Session,
    entry: &Entry,
    starter: &str,
    existing: Option<&[u8]>,
    notes: &mut Vec<String>,
) -> Result<String> {
    let remembered = session.store.read()?.design(&entry.folder);
    let old = existing.map(|bytes| {
        let text = judge::text::decode(bytes.to_vec())?;
        Sheet::read(&text, &entry.folder, &entry.manifest.questions)
    });
    let first = worksheet::first_commits(entry, old.as_ref().and_then(|o| o.as_ref().ok()), &remembered);
    if !first.is_empty() {
        notes.push("your first commit was preserved and is still the one that is scored".into());
    } else if let Some(Err(why)) = old {
        let why = why.lines().next().unwrap_or_default();
        notes.push(format!(
            "the previous worksheet could not be read ({why}); if it had a first commit, that is now only in the saved copy"
        ));
    }
    let mut sheet = worksheet::parse(starter, entry)?;
    worksheet::commit_as(&mut sheet, entry, &first, None);
    worksheet::with_values(starter, &sheet, entry)
        .context("the starter worksheet has no fields for your first commit; nothing was changed")
}

/// Compares text, ignoring differences in line endings.
pub(crate) fn same_text(bytes: &[u8], text: &str) -> bool {
    let lines = |b: &[u8]| b.iter().copied().filter(|b| *b != b'\r').collect::<Vec<u8>>();
    lines(bytes) == lines(text.as_bytes())
}

/// Marks the step unsolved. Returns false if it already was.
fn mark_unsolved(session: &Session, at: StepId) -> Result<bool> {
    let key = session.catalogue.key(at);
    if session.store.read()?.step(&key).solved.is_none() {
        return Ok(false);
    }
    // The next answer to pass is a new start for the customers too.
    passing::set_first_scores(session, at, Vec::new());
    session.store.update(|p| p.step_mut(&key).reset()).context(
        "the starter was restored, but the step is still recorded as solved; run the same command again to fix that",
    )?;
    Ok(true)
}
