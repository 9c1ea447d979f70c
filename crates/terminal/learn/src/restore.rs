//! `cargo learn restore`: puts back a step's latest passing answer, or a backup from `kept/`.

use crate::check::Session;
use crate::passing;
use anyhow::{Context, Result, bail, ensure};
use cli_support::term::say;
use cli_support::{Outcome, files};
use std::path::Path;
use workbook::backup;
use workbook::steps::{StepId, Target};

/// It needs no confirmation, because the replaced version is backed up first.
pub(crate) fn restore(session: &Session, version: &Path) -> Result<Outcome> {
    match session.target(&version.to_string_lossy()) {
        Ok(Target::Step(at)) => restore_passing(session, at)?,
        Ok(Target::Design(design)) => {
            let number = session.catalogue.entries[design].number();
            bail!("name one step of design {number}; `cargo learn list {number}` lists them")
        }
        // A backup's name has an extension, so this is a mistyped step.
        Err(error) if version.extension().is_none() => return Err(error),
        Err(_) => restore_backup(session, version)?,
    }
    Ok(Outcome::Done)
}

fn restore_passing(session: &Session, at: StepId) -> Result<()> {
    let short = session.catalogue.short(at);
    let text = passing::text(session, at).with_context(|| {
        format!(
            "no passing answer is kept for {short}; `cargo learn check` keeps a Rust answer when it passes. For any other version, choose a numbered file in the exercise's kept/ folder"
        )
    })?;
    let exercise = session.workspace.exercise(&session.catalogue.entry(at).folder);
    replace(session, &exercise, &session.answer_path(at), text.as_bytes())?;
    let command = format!("cargo learn check {short}");
    say(&session.term.labelled_command("  to check it       ", &command));
    Ok(())
}

fn restore_backup(session: &Session, kept: &Path) -> Result<()> {
    let workspace = &session.workspace;
    let (typed, kept) = (kept.display(), dunce::canonicalize(kept));
    let kept =
        kept.with_context(|| format!("cannot read {typed}; choose a numbered file in an exercise's kept/ folder"))?;
    let exercises = dunce::canonicalize(workspace.root.join("exercises")).ok();
    // Keep the workspace's spelling of the path, which the messages are relative to.
    let below = exercises.and_then(|exercises| kept.strip_prefix(exercises).ok());
    let kept = workspace.root.join("exercises").join(below.unwrap_or(Path::new("")));
    let (exercise, path) = backup::original(&kept)
        .with_context(|| format!("{typed} is not a backup; choose a numbered file in an exercise's kept/ folder"))?;
    let contents = std::fs::read(&kept).with_context(|| format!("cannot read {typed}"))?;
    ensure!(
        path.exists() || starter(exercise, &path)?.is_some(),
        "cannot tell which file {typed} is a backup of; paste its text into that file"
    );
    replace(session, exercise, &path, &contents)
}

fn starter(exercise: &Path, path: &Path) -> Result<Option<Vec<u8>>> {
    files::read_if_exists(&exercise.join(".starter").join(path.strip_prefix(exercise)?))
}

/// Backs up the learner's version of a file, and then replaces it.
fn replace(session: &Session, exercise: &Path, path: &Path, contents: &[u8]) -> Result<()> {
    let Session { workspace, term, .. } = session;
    let starter = starter(exercise, path)?;
    let own = files::read_if_exists(path)?.filter(|own| own != contents && Some(own) != starter.as_ref());
    let replaced = own.map(|own| backup::save(exercise, path, &own)).transpose()?;
    files::write_atomically(path, contents)?;

    let link = |path: &Path| term.file(path, &workspace.display_path(path));
    say(&term.hang("", 0, &format!("restored {}", link(path))));
    if let Some(replaced) = replaced {
        say(&term.labelled("  previous version  ", &link(&replaced)));
    }
    Ok(())
}
