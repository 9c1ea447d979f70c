//! `cargo learn solution` and `cargo learn reset` for a race. Only `cargo test` checks races, so they have no progress.

use crate::check::Session;
use crate::{reset, solution};
use anyhow::{Result, bail};
use cli_support::Outcome;
use cli_support::term::{Tone, say};
use std::path::{Path, PathBuf};
use workbook::answers;

pub(crate) use workbook::steps::RACES as FOLDER;

/// Whether the user meant a race, as in `races/leases_1`, rather than a design or a step.
pub(crate) fn is_target(target: &str) -> bool {
    target.split('/').next() == Some(FOLDER)
}

/// Prints a race's solution. There is no record of a win, so it asks for no confirmation.
pub(crate) fn solution(session: &Session, target: &str) -> Result<Outcome> {
    let text = solution::text(session, FOLDER, &file(session, target)?)?;
    let name = session.term.tone(Tone::Strong, target);
    say(&format!("{name}  reference solution\n\n{text}"));
    Ok(Outcome::Done)
}

/// Restores a race's starter.
pub(crate) fn reset(session: &Session, target: &str) -> Result<Outcome> {
    let (workspace, file) = (&session.workspace, file(session, target)?);
    let starter = workbook::read_text(&workspace.pristine(FOLDER).join(&file))?;
    reset::restore(session, target, &workspace.exercise(FOLDER), &file, &starter)?;
    Ok(Outcome::Done)
}

/// The path of a race's file in the exercise, its starters and its solutions.
fn file(session: &Session, target: &str) -> Result<PathBuf> {
    let mut files = answers::list(&session.workspace.pristine(FOLDER));
    files.retain(|file| !file.ends_with("lib.rs"));
    let name = |file: &Path| format!("{FOLDER}/{}", file.file_stem().unwrap_or_default().display());
    let names: Vec<String> = files.iter().map(|file| name(file)).collect();
    match files.into_iter().find(|file| name(file) == target) {
        Some(file) => Ok(file),
        None if names.is_empty() => {
            bail!("exercises/races/.starter is missing or empty; restore it with `dsr update`, or with git in a clone")
        }
        None => bail!("{target:?} is not a race; the races are {}", names.join(", ")),
    }
}
